import Foundation
import TestSupport

/// A guest's browser, played by curl on a host without Byline.
struct Guest {
    struct Link: Decodable {
        let url, code: String
        let fingerprint: String?
    }

    struct Answer {
        let status: Int
        let body: String
    }

    let machine: Host
    let url: String
    /// The options with which curl trusts the gateway.
    var trust = ["--insecure"]
    var token = ""

    /// Redeems the link that `byline seats add` or `link` has printed as JSON.
    init(_ printed: Outcome, on machine: Host, trust: [String] = ["--insecure"]) throws {
        let link: Link = try printed.decoded()
        self.machine = machine
        self.trust = trust
        url = link.url.components(separatedBy: "/#")[0]
        let answer = try send("POST", "/v1/board/token", #"{"code":"\#(link.code)"}"#)
        let fields = try JSONDecoder().decode([String: String].self, from: Data(answer.body.utf8))
        token = fields["token"] ?? ""
    }

    func send(_ method: String, _ path: String, _ body: String = "{}", headers: [String] = [])
        throws -> Answer
    {
        let content = method == "POST" ? ["--json", body] : []
        let output = try machine.run(
            curl(path) + content + headers.flatMap { ["--header", $0] }
                + ["--request", method, "--max-time", "20", "--write-out", "%{http_code}"]
        ).output
        return Answer(status: Int(output.suffix(3)) ?? 0, body: String(output.dropLast(3)))
    }

    func claim(_ article: String) throws -> Answer {
        try send("POST", "/v1/locks/\(article)/claim")
    }

    /// Opens the event stream, as a page does, and returns once its snapshot has arrived.
    func watch() async throws -> (process: Child, output: URL) {
        let file = machine.directory.appendingPathComponent("stream-\(UUID())")
        let process = try Command.start(
            ["scripts/lab", "exec", "\(machine.number)"] + curl("/v1/events") + ["--no-buffer"],
            lab: machine.lab.name, output: file, errors: file)
        try await eventually("the guest has a snapshot", within: .seconds(20)) {
            try Command.text(of: file).contains("event: snapshot")
        }
        return (process, file)
    }

    private func curl(_ path: String) -> [String] {
        ["curl", "--silent", "--globoff", "--header", "Authorization: Bearer \(token)", url + path]
            + trust
    }
}

internal import FoundationEssentials

/// The calls that arrived in batches, and the responses that wait for the rest of their batch.
struct Batches {
    private struct Batch {
        var unanswered: [RequestID]
        var responses: [Data]
    }

    /// The most messages in one batch.
    static let limit = 256

    /// Whether the client may send batches.
    var areAllowed = false
    private var calls: [Call] = []
    private var open: [Batch] = []

    mutating func nextCall() -> Call? { calls.isEmpty ? nil : calls.removeFirst() }

    /// Adds a batch, and returns its response if that is complete already.
    ///
    /// - Parameter errors: the responses to its invalid messages.
    mutating func add(_ new: [Call], errors: [Data]) -> Data? {
        calls += new
        open.append(Batch(unanswered: new.compactMap(\.id), responses: errors))
        return takeIfComplete(open.count - 1)
    }

    /// Takes a request's response, or nil if it gets none. Returns the message to send now.
    mutating func answer(_ id: RequestID?, with response: Data?) -> Data? {
        for index in open.indices {
            guard let place = open[index].unanswered.firstIndex(where: { $0 == id }) else {
                continue
            }
            open[index].unanswered.remove(at: place)
            if let response { open[index].responses.append(response) }
            return takeIfComplete(index)
        }
        return response
    }

    private mutating func takeIfComplete(_ index: Int) -> Data? {
        guard open[index].unanswered.isEmpty else { return nil }
        let responses = open.remove(at: index).responses
        guard !responses.isEmpty else { return nil }
        var array = Data("[".utf8)
        array.append(contentsOf: responses.joined(separator: ",".utf8))
        array.append(contentsOf: "]".utf8)
        return array
    }
}

import Foundation
import QRCodes
import TestSupport
import Testing

@testable import Vocabulary

@Suite("QR codes")
struct QRCodeTests {
    private static let reader = "/usr/bin/zbarimg"

    /// Returns the modules row by row, enlarged by `scale` and with a light margin.
    private func picture(of text: String, scale: Int, margin: Int) throws -> [[Bool]] {
        let code = try #require(QRCode(text))
        return (0..<scale * (code.size + 2 * margin)).map { row in
            (0..<scale * (code.size + 2 * margin)).map { column in
                code.isDark(row: row / scale - margin, column: column / scale - margin)
            }
        }
    }

    @Test(
        "Zbar decodes a code's QR image",
        .enabled(
            if: FileManager.default.isExecutableFile(atPath: Self.reader),
            "zbar-tools is not installed"))
    func reading() throws {
        let file = FileManager.default.temporaryDirectory
            .appendingPathComponent("byline-code-\(UUID()).pbm")
        defer { try? FileManager.default.removeItem(at: file) }
        for seed in 1...8 as ClosedRange<UInt8> {
            let secret = (0..<32).map { seed &* 37 &+ $0 &* 151 }
            let text = CodeText.encode(secret, as: .join).filter { $0 != "-" }
            let rows = try picture(of: text, scale: 3, margin: 4)
            let marks = rows.map { $0.map { $0 ? "1" : "0" }.joined(separator: " ") }
            let image = "P1 \(rows.count) \(rows.count)\n" + marks.joined(separator: "\n")
            try Data(image.utf8).write(to: file)
            #expect(try Command.run(Self.reader, "--quiet", "--raw", file.path) == text + "\n")
        }
    }

    @Test("The error correction symbols match the standard's example")
    func corrections() {
        // ISO/IEC 18004, annex I: "01234567" in version 1-M.
        let data = [16, 32, 12, 86, 97, 128, 236, 17, 236, 17, 236, 17, 236, 17, 236, 17]
        #expect(
            ReedSolomon(polynomial: 0x11d, checks: 10).checks(of: data)
                == [165, 36, 212, 193, 237, 54, 199, 135, 44, 85])
    }

    @Test("An invite code fits a small terminal, and a link takes more room")
    func limits() {
        #expect(QRCode(String(repeating: "Z", count: 61))?.size == 29)
        #expect(QRCode(String(repeating: "Z", count: 62))?.size == 33)
        // The library encodes long runs of digits in another mode.
        for digits in 1...56 {
            let code = String(repeating: String(repeating: "7", count: digits) + "Z", count: 28)
            #expect(QRCode(String(code.prefix(56)))?.size ?? .max <= 29, "\(digits)")
        }
    }
}

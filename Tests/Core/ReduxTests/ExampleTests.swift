import Foundation
import Redux
import Testing

@Suite struct ExampleTests {
    @Test func `the documentation's example notifies its subscribers in the expected order`() {
        // Start of the example.
        struct Basket: Equatable, Sendable {
            var items: [String] = []
            var isPaid = false
        }

        enum Step: Codable, Sendable {
            case add(String)
            case pay
            case paid
        }

        enum Request: Equatable, Sendable {
            case charge(items: Int)
        }

        struct Shop: Reducer {
            func reduce(_ state: inout Basket, _ action: Step) -> [Request] {
                switch action {
                case .add(let item): state.items.append(item)
                case .pay: return [.charge(items: state.items.count)]
                case .paid: state.isPaid = true
                }
                return []
            }
        }

        let store = Store(Basket(), reducer: Shop())
        var news: [String] = []
        store.subscribe(to: \.items.count) { news.append("\($0) in the basket") }
        store.subscribe(to: \.isPaid) { _ in news.append("paid") }

        for step in [Step.add("pen"), .add("ink"), .pay] {
            store.dispatch(step) { _, requests in
                for case .charge(let items) in requests {
                    news.append("the bank is asked for \(items)")
                    store.enqueue(.paid)
                }
            }
        }
        // End of the example.
        #expect(
            news == [
                "1 in the basket", "2 in the basket", "the bank is asked for 2", "paid",
            ])
    }

    @Test func `the documentation contains exactly the example that is tested here`() throws {
        let file = URL(fileURLWithPath: #filePath)
        let here = try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
        let begin = try #require(here.firstIndex(of: "        // Start of the example."))
        let end = try #require(here.firstIndex(of: "        // End of the example."))
        let example = here[(begin + 1)..<end].map { String($0.dropFirst(8)) }
        let page = file.deletingLastPathComponent().deletingLastPathComponent()
            .deletingLastPathComponent().deletingLastPathComponent().appendingPathComponent(
                "Sources/Core/Redux/Redux.docc/Redux.md")
        let text = try String(contentsOf: page, encoding: .utf8)
        #expect(text.contains("```swift\n\(example.joined(separator: "\n"))\n```"))
    }
}

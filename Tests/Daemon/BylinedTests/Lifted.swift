import BylineClient

/// The state that Redux DevTools imports.
struct Lifted: Decodable {
    struct Performed: Decodable { let action: Action }
    struct Action: Decodable {
        let type: String
        let payload: Payload?
    }
    struct Payload: Decodable {
        let article: String?

        init(from decoder: any Decoder) throws {
            // The first action's payload is a string.
            article = try? decoder.container(keyedBy: Key.self).decode(
                String.self, forKey: .article)
        }

        enum Key: CodingKey { case article }
    }
    struct Computed: Decodable {
        struct State: Decodable { let locks: [Lock] }
        let state: State
    }
    let actionsById: [String: Performed]
    let computedStates: [Computed]
    let stagedActionIds: [Int]
}

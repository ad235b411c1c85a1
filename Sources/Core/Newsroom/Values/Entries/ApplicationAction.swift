/// A Redux-style action that an application broadcasts to every member's applications. Byline
/// interprets neither its type nor its payload.
public struct ApplicationAction: Hashable, Sendable, Codable {
    /// The action's id. Each author's actions are delivered in stamp order.
    public let id: StampID
    /// The action's type, such as `chat/said`, of at most `NewsroomLimits.actionTypeBytes`.
    public let type: Text
    /// The content, in the application's own format, of at most
    /// `NewsroomLimits.actionPayloadBytes`.
    public let payload: [UInt8]
    /// The time of emission, by the author's wall clock.
    public let emitted: WallTime
    /// What subscribers get: the payload after its check, or no content if it has failed that.
    package let content: JSONText

    private enum CodingKeys: CodingKey { case id, type, payload, emitted }

    /// The size of the type and payload, in bytes.
    package var size: Int { type.utf8.count + payload.count }

    public init(id: StampID, type: Text, payload: [UInt8], emitted: WallTime) {
        self.id = id
        self.type = type
        self.payload = payload
        self.emitted = emitted
        let checked = try? JSONText(checking: payload).actionContent()
        // The usual payload passes unchanged, and then needs no second copy in memory.
        content = checked?.bytes == payload ? JSONText(checked: payload) : checked ?? .noContent
    }

    public init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        self.init(
            id: try fields.decode(StampID.self, forKey: .id),
            type: try fields.decode(Text.self, forKey: .type),
            payload: try fields.decode([UInt8].self, forKey: .payload),
            emitted: try fields.decode(WallTime.self, forKey: .emitted))
    }
}

/// A position in a member's window of actions. Slots are filled in rotation, so a new action
/// replaces the one a full window earlier, and the namespace stays bounded.
public struct ActionSlot: Hashable, Comparable, Sendable, Codable {
    /// The slot's number, in `0..<NewsroomLimits.actionWindow`.
    public let number: UInt16

    /// Creates a slot, or returns nil if the number is outside the window.
    public init?(_ number: UInt16) {
        guard number < NewsroomLimits.actionWindow else { return nil }
        self.number = number
    }

    /// Creates the slot for the action with this sequence number, wrapping around the window.
    package init(wrapping place: Int) { number = UInt16(place % NewsroomLimits.actionWindow) }

    /// Orders by number.
    public static func < (left: ActionSlot, right: ActionSlot) -> Bool {
        left.number < right.number
    }
}

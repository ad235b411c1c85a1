internal import Replication

extension [Effect] {
    /// Joins the messages of entries that go the same way, so that several entries share a packet.
    ///
    /// Each link, and multicast, still carries everything in the same order. For example, Ada
    /// releases two articles. Multicast, send, multicast, send becomes one multicast and one send.
    func batchingEntries() -> [Effect] {
        guard count(where: \.sendsEntries) > 1 else { return self }
        var batches: [(first: Effect, more: [NewsroomEntry])] = []
        // The batches that can take more entries.
        var multicast: Int?
        var send: (index: Int, links: [LinkID])?
        for effect in self {
            switch effect {
            case .multicast(.entries(let entries)):
                if let multicast {
                    batches[multicast].more += entries
                    continue
                }
                multicast = batches.endIndex
                // An entry's copy on a link must not leave before its datagram.
                send = nil
            case .send(.entries(let entries), let links):
                if let send, send.links == links {
                    batches[send.index].more += entries
                    continue
                }
                send = (batches.endIndex, links)
            case .multicast, .send, .close:
                multicast = nil
                send = nil
            default: break
            }
            batches.append((effect, []))
        }
        return batches.map { $0.first.appending($0.more) }
    }
}

extension Effect {
    fileprivate func appending(_ more: [NewsroomEntry]) -> Effect {
        switch self {
        case .multicast(.entries(let entries)): .multicast(.entries(entries + more))
        case .send(.entries(let entries), let links): .send(.entries(entries + more), to: links)
        default: self
        }
    }
}

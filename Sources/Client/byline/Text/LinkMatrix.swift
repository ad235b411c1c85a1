internal import BylineClient

/// Draws a ``LinkMap`` as a table: in words if they fit, and otherwise with one symbol per path.
struct LinkMatrix {
    /// The width for output that is not a terminal.
    static let usualWidth = 80
    /// The width of a row's number and name beside symbols, which leaves room for 32 columns.
    private static let labelWidth = 16

    let map: LinkMap
    /// The available width in terminal cells.
    let width: Int

    /// The table and its legend, ready to print.
    var lines: [String] { inWords ?? inSymbols }

    private var indices: Range<Int> { map.members.indices }

    private var inWords: [String]? {
        let header = (["MEMBER"] + map.names.map { "HEARS \($0)" }).map { Cell($0, .faint) }
        let rows = indices.map { listener in
            let holder = map.members[listener].holder
            let name = "\(holder.editor) on \(holder.device)" + (holder.isSelf ? " (you)" : "")
            return [Cell(name, .strong)]
                + indices.map { speaker in
                    let look = Look(map.hearing(from: speaker, to: listener))
                    return Cell(look.word, look.style)
                }
        }
        let needed = header.indices.reduce(-2) { sum, column in
            sum + 2 + (([header] + rows).map { $0[column].width }.max() ?? 0)
        }
        guard needed <= width else { return nil }
        let legend = looks(in: Array(indices)).map { [Cell($0.term), Cell($0.meaning)] }
        let reasons = indices.compactMap { index in
            map.missingReport(of: index).map { "\(map.names[index]): \($0).".withoutControls }
        }
        return Table.lines(nil, [header] + rows) + [""] + Table.lines(nil, legend)
            + (reasons.isEmpty ? [] : [""] + reasons)
    }

    private var inSymbols: [String] {
        let longest = indices.map { label(of: $0).cells }.max() ?? 0
        let labelWidth = min(longest, max(Self.labelWidth, width - 2 * indices.count))
        let perBlock = max(1, (width - labelWidth) / 2)
        let blocks = stride(from: 0, to: indices.count, by: perBlock).flatMap { first in
            block(first..<min(first + perBlock, indices.count), labelWidth: labelWidth) + [""]
        }
        let legend = looks(in: indices.filter { map.members[$0].hears != nil }).map {
            [Cell($0.symbol, $0.style), Cell($0.term), Cell($0.meaning)]
        }
        return ["Each row shows how that member hears the member with the column's number.", ""]
            + blocks + Table.lines(nil, legend)
    }

    /// Returns the rows for some of the columns. A column's number is written downwards.
    private func block(_ speakers: Range<Int>, labelWidth: Int) -> [String] {
        let header = (0..<digits).map { place in
            let figures = speakers.map { " \(Array(number(of: $0))[place])" }
            return Cell(String(repeating: " ", count: labelWidth) + figures.joined(), .faint)
        }
        // Beyond the first block, a row without a report would only repeat its reason.
        let listeners = indices.filter { speakers.contains(0) || map.members[$0].hears != nil }
        return header.map(\.rendered)
            + listeners.map { listener in
                let name = Cell(label(of: listener), .strong).cut(toCells: labelWidth)
                let cells =
                    map.missingReport(of: listener).map {
                        [Cell($0, .faint).cut(toCells: max(1, width - labelWidth - 1))]
                    }
                    ?? speakers.map { speaker in
                        let look = Look(map.hearing(from: speaker, to: listener))
                        return Cell(look.symbol, look.style)
                    }
                return name.rendered + String(repeating: " ", count: labelWidth - name.width)
                    + cells.map { " " + $0.rendered }.joined()
            }
    }

    private var digits: Int { String(indices.count).count }

    private func number(of member: Int) -> String {
        String(repeating: " ", count: digits - String(member + 1).count) + String(member + 1)
    }

    private func label(of member: Int) -> String {
        "\(number(of: member)) \(map.names[member])"
            + (map.members[member].holder.isSelf ? " (you)" : "")
    }

    /// One look for each kind of path in these rows, in the order of the legend.
    private func looks(in rows: [Int]) -> [Look] {
        let used = Set(
            rows.flatMap { to in indices.map { Look(map.hearing(from: $0, to: to)).symbol } })
        let all: [LinkMap.Hearing] = [
            .multicast(loss: 0), .multicast(loss: 100), .link, .relay, .unheard, .gone, .unknown,
        ]
        return all.map(Look.init).filter { used.contains($0.symbol) }
    }
}

/// How a path is shown, and what the legend says about it.
private struct Look {
    let symbol: String
    let term: String
    let meaning: String
    let style: Cell.Style
    /// The term, with the loss if there is any.
    private(set) var word: String

    init(_ hearing: LinkMap.Hearing) {
        (symbol, term, meaning, style) =
            switch hearing {
            case .itself: ("\\", "-", "", .faint)
            case .multicast where hearing.notableLoss != nil:
                ("%", "lossy", "by multicast, of which 10% or more is lost", .warning)
            case .multicast: (".", "multicast", "directly, by UDP multicast", .good)
            case .link: ("T", "TCP", "directly, over a TCP link; multicast does not arrive", .plain)
            case .relay: ("R", "relayed", "only through other members", .plain)
            case .unheard:
                ("X", "NOT HEARD", "nothing arrives, but it is not known to be offline", .warning)
            case .gone:
                ("-", "offline", "nothing arrives, and your daemon sees it as offline", .faint)
            case .unknown: ("?", "unknown", "the member of that row has not reported it", .faint)
            }
        word = term
        if case .multicast(let loss) = hearing, loss > 0 { word += ", \(loss)% lost" }
    }
}

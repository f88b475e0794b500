/// The keys that changed in a mirror's recent views, so that readers can update incrementally.
struct RecentChanges: Sendable {
    private struct Step: Sendable {
        var number: UInt64
        var keys: [String]
    }

    /// The steps have consecutive numbers.
    private var steps: [Step] = []

    mutating func add(_ keys: [String], number: UInt64) {
        if steps.count >= Limits.recentChanges { steps.removeFirst(steps.count / 2) }
        steps.append(Step(number: number, keys: keys))
    }

    /// Called after a full reload, when any key may have changed.
    mutating func forget() { steps = [] }

    /// Returns the keys that changed between views `after` and `to`, or nil if unknown.
    func keys(after: UInt64, to: UInt64) -> [String]? {
        // A view that was not published by a mirror has number 0.
        guard after < to else { return after == to && to > 0 ? [] : nil }
        guard let first = steps.first, let last = steps.last, first.number <= after + 1,
            last.number >= to
        else { return nil }
        return steps.filter { $0.number > after && $0.number <= to }.flatMap(\.keys)
    }
}

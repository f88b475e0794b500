/// Who may be started now: so many at a time, in the order in which they came. A host that boots
/// has hundreds of bricks to start, and each takes memory, disk and a core while it begins.
struct StartQueue: Sendable {
    private let limit: Int
    private var waiting: [ProcessRole] = []
    /// So many at the front were hurried.
    private var urgent = 0
    private var running: Set<ProcessRole> = []

    /// `limit`: at least 1.
    init(limit: Int) { self.limit = limit }

    mutating func add(_ role: ProcessRole) { waiting.append(role) }

    /// Lets the first that `isAwaited` pass all that nobody waits for.
    mutating func hurry(where isAwaited: (ProcessRole) -> Bool) {
        guard let place = waiting[urgent...].firstIndex(where: isAwaited) else { return }
        waiting.insert(waiting.remove(at: place), at: urgent)
        urgent += 1
    }

    /// The start of `role` is over: it serves, or has failed or ended.
    mutating func ended(_ role: ProcessRole) { running.remove(role) }

    /// Those whose turn it is now; each counts until it has ``ended(_:)``.
    mutating func admit() -> [ProcessRole] {
        let count = min(waiting.count, limit - running.count)
        guard count > 0 else { return [] }
        let admitted = Array(waiting.prefix(count))
        waiting.removeFirst(count)
        urgent = max(0, urgent - count)
        running.formUnion(admitted)
        return admitted
    }
}

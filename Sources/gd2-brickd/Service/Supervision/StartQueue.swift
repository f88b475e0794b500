/// A FIFO queue that limits how many processes start at once. A booting node may have hundreds of
/// bricks, and each needs memory, disk I/O and a core while it starts.
struct StartQueue: Sendable {
    private let limit: Int
    private var waiting: [ProcessRole] = []
    /// The number of prioritised entries at the front of the queue.
    private var urgent = 0
    private var running: Set<ProcessRole> = []

    /// `limit`: at least 1.
    init(limit: Int) { self.limit = limit }

    mutating func add(_ role: ProcessRole) { waiting.append(role) }

    /// Moves the first entry that matches `isAwaited` ahead of all entries that are not
    /// prioritised.
    mutating func hurry(where isAwaited: (ProcessRole) -> Bool) {
        guard let place = waiting[urgent...].firstIndex(where: isAwaited) else { return }
        waiting.insert(waiting.remove(at: place), at: urgent)
        urgent += 1
    }

    /// Records that `role` is no longer starting: it is online, has failed or has exited.
    mutating func ended(_ role: ProcessRole) { running.remove(role) }

    /// Returns the processes to start now. Each counts against the limit until ``ended(_:)``.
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

public import EventLoops

/// Tries candidates in order, without abandoning a slow one: the next attempt starts when one fails
/// or after `delay`, and the first result wins. RFC 8305 connects to addresses in the same way.
public struct StaggeredSearch: Sendable {
    private enum Step<Found: Sendable> {
        case ended(Found?)
        /// `delay` has passed since this many attempts had started.
        case waited(Int)
        case expired
    }

    private let delay: Duration
    private let limit: Duration
    private let clock: ServiceClock

    /// The whole search fails after `limit`.
    public init(delay: Duration, limit: Duration, clock: ServiceClock = .system) {
        self.delay = delay
        self.limit = limit
        self.clock = clock
    }

    public func first<Candidate: Sendable, Found: Sendable>(
        of candidates: [Candidate], _ attempt: @escaping @Sendable (Candidate) async -> Found?
    ) async -> Found? {
        await withTaskGroup(of: Step<Found>.self) { group in
            defer { group.cancelAll() }
            group.addTask { await after(limit, .expired) }
            var (started, failed, isDue) = (0, 0, true)
            while failed < candidates.count, !Task.isCancelled {
                if isDue, started < candidates.count {
                    group.addTask { [next = candidates[started]] in .ended(await attempt(next)) }
                    started += 1
                    group.addTask { [started] in await after(delay, .waited(started)) }
                }
                switch await group.next() {
                case .ended(let found?): return found
                case .ended(nil): (failed, isDue) = (failed + 1, true)
                case .waited(let count): isDue = count == started
                case .expired, nil: return nil
                }
            }
            return nil
        }
    }

    private func after<Found>(_ delay: Duration, _ step: Step<Found>) async -> Step<Found> {
        let (end, wake) = AsyncStream.makeStream(of: Void.self)
        let cancel = clock.after(delay) { wake.finish() }
        for await _ in end {}
        cancel()
        return step
    }
}

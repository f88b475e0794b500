import EventLoops
import Synchronization

/// A counting semaphore for each key. Waiting tasks get their slots in order of arrival.
final class Slots: Sendable {
    private struct Waiter {
        var id: Int
        var wake: AsyncStream<Void>.Continuation
    }

    private struct Queue {
        var taken = 0
        var waiters: [Waiter] = []
    }

    private let count: Int
    private let queues = Mutex<[String: Queue]>([:])
    private let lastID = Atomic<Int>(0)
    /// Counts the tasks that were skipped because their turn did not come in time.
    let skipped = Atomic<Int>(0)

    init(_ count: Int) { self.count = count }

    var skippedCount: Int { skipped.load(ordering: .relaxed) }

    /// Returns false if the queue is full, the deadline passes or the task is cancelled while it
    /// waits. Otherwise, the caller must call ``release(_:)``.
    func take(_ key: String = "", until deadline: Duration, on clock: ServiceClock) async -> Bool {
        let id = lastID.wrappingAdd(1, ordering: .relaxed).newValue
        let (woken, wake) = AsyncStream.makeStream(of: Void.self)
        let immediate = queues.withLock { queues -> Bool? in
            if queues[key, default: Queue()].taken < count {
                queues[key, default: Queue()].taken += 1
                return true
            }
            if queues[key, default: Queue()].waiters.count >= Limits.slotWaiters { return false }
            queues[key]?.waiters.append(Waiter(id: id, wake: wake))
            return nil
        }
        if let immediate { return immediate }
        let cancel = clock.after(max(deadline - clock.now(), .zero)) { wake.finish() }
        for await _ in woken {}
        cancel()
        return queues.withLock { queues -> Bool in
            // A waiter that has left the queue was given a slot.
            guard let place = queues[key]?.waiters.firstIndex(where: { $0.id == id }) else {
                return true
            }
            _ = queues[key]?.waiters.remove(at: place)
            return false
        }
    }

    func release(_ key: String = "") {
        let next = queues.withLock { queues -> Waiter? in
            if queues[key]?.waiters.isEmpty == false { return queues[key]?.waiters.removeFirst() }
            queues[key]?.taken -= 1
            if queues[key]?.taken == 0 { queues[key] = nil }
            return nil
        }
        next?.wake.finish()
    }
}

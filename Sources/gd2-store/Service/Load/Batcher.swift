import Synchronization

/// Runs one batch of requests at a time, in order of arrival. A request never joins a batch that
/// has started, so a batched read still sees every write that completed before it.
final class Batcher<Request: Sendable, Response: Sendable>: Sendable {
    private enum Signal {
        case lead
        case done(Result<Response, any Error>)
    }

    private struct Waiter {
        let number: Int
        let request: Request
        let signals: AsyncStream<Signal>.Continuation
    }

    private let sizeMax: Int
    private let numbers = Atomic(0)
    /// The first waiter's task runs the batch.
    private let queue = Mutex<[Waiter]>([])

    init(sizeMax: Int) { self.sizeMax = sizeMax }

    var count: Int { queue.withLock { $0.count } }

    /// Returns the response to the whole batch. `perform` must be safe to repeat, because the next
    /// waiter starts the batch again if the task that runs it is cancelled.
    func submit(
        _ request: Request, perform: ([Request]) async throws -> Response
    ) async throws -> Response {
        let (stream, signals) = AsyncStream.makeStream(of: Signal.self)
        let (number, isFirst) = queue.withLock { queue in
            let number = numbers.add(1, ordering: .relaxed).newValue
            queue.append(Waiter(number: number, request: request, signals: signals))
            return (number, queue.count == 1)
        }
        if !isFirst, case .done(let result) = await stream.first(where: { _ in true }) {
            return try result.get()
        }
        var finished = number...number
        defer { remove(finished) }
        try Task.checkCancellation()
        let batch = queue.withLock { Array($0.prefix(sizeMax)) }
        let result: Result<Response, any Error>
        do { result = .success(try await perform(batch.map(\.request))) } catch {
            try Task.checkCancellation()
            result = .failure(error)
        }
        finished = number...(batch.last?.number ?? number)
        for waiter in batch.dropFirst() { waiter.signals.yield(.done(result)) }
        return try result.get()
    }

    private func remove(_ numbers: ClosedRange<Int>) {
        let next = queue.withLock { queue in
            let leader = queue.first?.number
            queue.removeAll { numbers.contains($0.number) }
            return queue.first?.number == leader ? nil : queue.first
        }
        next?.signals.yield(.lead)
    }
}

import EventLoops
import Glibc
import Synchronization

/// Runs each blocking call on a dedicated thread. A call into a mount can hang and cannot be
/// interrupted, so a fixed pool would let one dead volume delay all others.
enum BlockingWork {
    private static let threads = Mutex<(count: Int, subjects: Set<String>)>((0, []))

    /// Throws after `limit` or if the task is cancelled, but `body` keeps running. Without
    /// `isCancellable`, cancellation is ignored. With `isExclusive`, throws at once while an
    /// earlier call on `subject` is running, so that polling a dead mount takes only one thread.
    static func run<Value: Sendable>(
        on subject: String, within limit: Duration = Limits.fileTime, isCancellable: Bool = true,
        isExclusive: Bool = false, _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        let hung = ClaimError(.unavailable, "\(subject) is not responding")
        let isAdmitted = threads.withLock { threads in
            guard threads.count < Limits.threadsMax,
                !isExclusive || threads.subjects.insert(subject).inserted
            else { return false }
            threads.count += 1
            return true
        }
        guard isAdmitted else { throw hung }
        let outcome = Outcome<Value>()
        let finish: @Sendable (Result<Value, any Error>) -> Void = { result in
            threads.withLock { threads in
                threads.count -= 1
                if isExclusive { threads.subjects.remove(subject) }
            }
            outcome.set(result)
        }
        if !startThread({ finish(Result(catching: body)) }) {
            finish(.failure(ClaimError(.unavailable, "cannot start a thread")))
        }
        let cancelTimer = ServiceClock.system.after(limit) { outcome.set(.failure(hung)) }
        defer { cancelTimer() }
        return try await withTaskCancellationHandler {
            try await outcome.value()
        } onCancel: {
            if isCancellable { outcome.set(.failure(CancellationError())) }
        }
    }

    private final class Job {
        let body: () -> Void

        init(_ body: @escaping () -> Void) { self.body = body }
    }

    private static func startThread(_ body: @escaping @Sendable () -> Void) -> Bool {
        let job = Unmanaged.passRetained(Job(body))
        var thread = pthread_t()
        let status = pthread_create(
            &thread, nil,
            { pointer in
                if let pointer { Unmanaged<Job>.fromOpaque(pointer).takeRetainedValue().body() }
                return nil
            }, job.toOpaque())
        if status == 0 { pthread_detach(thread) } else { job.release() }
        return status == 0
    }

    /// Keeps the first result that is set, and ignores later ones.
    private final class Outcome<Value: Sendable>: Sendable {
        private let state = Mutex<
            (result: Result<Value, any Error>?, waiter: CheckedContinuation<Value, any Error>?)
        >((nil, nil))

        func set(_ result: Result<Value, any Error>) {
            let waiter = state.withLock { state in
                state.result = state.result ?? result
                return state.waiter.take()
            }
            waiter?.resume(with: result)
        }

        func value() async throws -> Value {
            try await withCheckedThrowingContinuation { waiter in
                let result = state.withLock { state in
                    if state.result == nil { state.waiter = waiter }
                    return state.result
                }
                if let result { waiter.resume(with: result) }
            }
        }
    }
}

import Synchronization
import TestTiming
import Testing

@testable import StoreService

@Suite struct BatcherTests {
    private let batcher = Batcher<Int, [Int]>(sizeMax: 2)

    /// Queues the requests 0 to 3. The first batch runs until `gate` ends or its task is cancelled.
    private func queue(behind gate: AsyncStream<Void>) async throws -> [Task<[Int], any Error>] {
        var tasks: [Task<[Int], any Error>] = []
        for number in 0..<4 {
            tasks.append(
                Task.immediate {
                    try await batcher.submit(number) { batch in
                        if number == 0 { for await _ in gate {} }
                        try Task.checkCancellation()
                        return batch
                    }
                })
        }
        try await until { batcher.count == 4 }
        return tasks
    }

    @Test func requestNeverJoinsABatchThatHasStarted() async throws {
        let gate = AsyncStream.makeStream(of: Void.self)
        let tasks = try await queue(behind: gate.stream)
        gate.continuation.finish()
        var batches: [[Int]] = []
        for task in tasks { batches.append(try await task.value) }
        #expect(batches == [[0], [1, 2], [1, 2], [3]])
        #expect(batcher.count == 0)
    }

    @Test func cancelledRequestsDoNotFailTheOthers() async throws {
        let gate = AsyncStream.makeStream(of: Void.self)
        let tasks = try await queue(behind: gate.stream)
        for task in [tasks[1], tasks[0]] {
            task.cancel()
            await #expect(throws: CancellationError.self) { try await task.value }
        }
        #expect(try await tasks[3].value == [2, 3])
        gate.continuation.finish()
    }
}

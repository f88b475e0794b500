import GD2Error
import Synchronization
import TestTiming
import Testing

@testable import Disks

final class KeyedLockTests: Sendable {
    private let lock = KeyedLock<String>()
    private let order = Mutex<[Int]>([])

    private func enqueue(_ number: Int) async -> Task<Void?, Never> {
        let task = Task {
            try? await lock.run(for: "disk") { () async throws(GD2Error) in
                order.withLock { $0.append(number) }
            }
        }
        let isQueued = try? await eventually { lock.waiterCount(for: "disk") == number }
        #expect(isQueued == true)
        return task
    }

    @Test func waitersRunInOrderUnlessCancelled() async throws {
        var tasks: [Task<Void?, Never>] = []
        try await lock.run(for: "disk") { () async throws(GD2Error) in
            for number in 1...20 { tasks.append(await enqueue(number)) }
            for task in [tasks[0], tasks[19]] {
                task.cancel()
                #expect(await task.value == nil)
            }
        }
        for task in tasks { _ = await task.value }
        #expect(order.withLock { $0 } == Array(2...19))
    }

    @Test func cancellationDuringTheHandoverFreesTheKey() async throws {
        for _ in 1...20 {
            let next = try await lock.run(for: "disk") { () async throws(GD2Error) in
                let (first, second) = (await enqueue(1), await enqueue(2))
                first.cancel()
                return second
            }
            #expect(await next.value != nil)
        }
    }
}

import GlusterModel
import StoreMirror
import TestTiming
import Testing

@testable import BrickService

extension SupervisorTests {
    @Test func aNewViewEndsTheWaitWithoutATimer() async throws {
        let supervisor = supervisor()
        let next = state([try volume("gv0", state: .created)])
        let before = await supervisor.managedVolumes()
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                await supervisor.waitForState(within: .seconds(8)) { !$0.volumes.isEmpty }
            }
            try await until("the wait has begun") { await !supervisor.watchers.isEmpty }
            await supervisor.update(next)
            try await group.waitForAll()
        }
        let after = await supervisor.managedVolumes()
        #expect(before.isEmpty && after.count == 1)
    }
}

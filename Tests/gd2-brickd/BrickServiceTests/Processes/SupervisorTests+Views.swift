import GlusterModel
import StoreMirror
import TestTiming
import Testing

@testable import BrickService

extension SupervisorTests {
    @Test func aNewViewEndsTheWaitWithoutATimer() async throws {
        let supervisor = supervisor()
        let next = state([try volume("gv0", state: .created)])
        let before = await supervisor.volumeLists.managed
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                await supervisor.waitForState(within: .seconds(8)) { !$0.volumes.isEmpty }
            }
            try await until("the wait has begun") { await !supervisor.watchers.isEmpty }
            await supervisor.update(next)
            try await group.waitForAll()
        }
        let after = await supervisor.volumeLists.managed
        #expect(before.isEmpty && after.count == 1)
    }

    @Test func theStartedVolumesFollowTheView() async throws {
        let supervisor = supervisor()
        for (volumeState, count) in [(VolumeState.created, 0), (.started, 1), (.stopped, 0)] {
            await supervisor.update(state([try volume("gv0", state: volumeState)]))
            let lists = await supervisor.volumeLists
            #expect(lists.managed.count == 1)
            #expect(lists.started.count == count && lists.startedInCluster.count == count)
        }
    }
}

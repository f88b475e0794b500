import Feature
import Formats
import GlusterModel
import Processes
import StoreMirror
import Testing
import Volgen

@testable import BrickService

extension SupervisorTests {
    @Test func nodeDaemonServesAllVolumesThatNeedIt() async throws {
        let supervisor = supervisor([SharedDaemon()])
        try await with(supervisor) { [host] in
            let volumes = [try volume("a", 1), try volume("b", 2, state: .stopped)]
            await supervisor.update(state(volumes))
            try await expect("it starts") { host.running("gluster-shared").count == 1 }
            let first = try #require(host.running("gluster-shared").first)
            #expect(first.spec.arguments.contains("shared/"))
            await supervisor.update(state([volumes[0], try volume("b", 2)]))
            try await expect("a new one serves both volumes") {
                host.running("gluster-shared").map(\.pid) != [first.pid]
                    && host.running("gluster-shared").count == 1
            }
            await supervisor.update(state([]))
            try await expect("no volume needs it") { host.running("gluster-shared").isEmpty }
        }
    }
}

/// A daemon such as quotad: one process for all volumes of a node.
private struct SharedDaemon: ManagedDaemon {
    let kind = "shared"
    let title = "shared daemon"
    let logName = "shared"
    let scope = DaemonScope.node

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { true }
    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        Volfile(xlators: [])
    }
}

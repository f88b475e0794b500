import GD2Error
import GlusterModel
import Logging
import RESTAPI
import TemporaryFolder
import Testing

@testable import BrickService

extension SupervisorTests {
    @Test func theClientsOfAnUnresponsiveBrickAreUnknown() async throws {
        try await TemporaryFolder.with { directory in
            var configuration = BrickConfiguration()
            configuration.runDirectory = directory
            let supervisor = Supervisor(
                host: host, command: ProcessCommand(configuration: configuration, peer: own),
                plan: ProcessPlan(peer: own, daemons: []),
                incarnation: IncarnationID(high: 0, low: 1), log: Logger(label: "test"))
            try await with(supervisor) { [host] in
                await supervisor.update(state([try volume("gv0")]))
                try await expect("a brick is online") {
                    guard let brick = host.running("gluster-brick-gv0-0").first else {
                        return false
                    }
                    await supervisor.signedIn("/bricks/gv0-0", pid: brick.pid)
                    return await !supervisor.ports.isEmpty
                }
                await #expect(throws: GD2Error.self) {
                    try await BrickHandlers(supervisor: supervisor).clients()
                }
            }
        }
    }
}

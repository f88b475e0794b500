import BrickAPI
import GlusterModel
import Networks
import Processes
import StoreMirror
import Testing

@testable import BrickService

extension SupervisorTests {
    /// Clients of the second listener wait until a client has signed in on the first.
    @Test func aBrickHasASecondPortWhereNetworksNeedTLS() async throws {
        let supervisor = supervisor()
        var state = state([try volume("gv0", on: [own])])
        state.networks = NetworkMap([
            Network(name: "office", subnets: [try Subnet("10.0.2.0/24")], tls: .optional)
        ])
        try await with(supervisor) { [host, state] in
            await supervisor.update(state)
            try await expect("the brick starts") { host.running("gluster-brick-gv0").count == 1 }
            let brick = try #require(host.running("gluster-brick-gv0").first)
            let ports = brick.spec.arguments.filter { $0.contains("server.listen-port=") }
                .compactMap { $0.split(separator: "=").last.flatMap { Int($0) } }
            try #require(Set(ports).count == 2)
            #expect(brick.spec.arguments.contains { $0.hasPrefix("tls/gv0.h1.") })
            await supervisor.signedIn("/bricks/gv0-0", pid: brick.pid)
            #expect(await supervisor.ports.map(\.port) == [ports[0]])
            host.setServing(ports[0])
            try await expect("clients with TLS are let in") {
                await supervisor.ports.contains {
                    $0.name == PortEntry.encrypted("/bricks/gv0-0") && $0.port == ports[1]
                }
            }
        }
    }
}

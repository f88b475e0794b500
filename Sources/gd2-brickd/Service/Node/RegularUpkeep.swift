import Feature
import GlusterModel
import StoreMirror

/// Runs the features' upkeep for the volumes that have bricks here.
struct RegularUpkeep {
    let tasks: [any Upkeep]
    let supervisor: Supervisor
    let node: LocalNode
    let certificate: NodeCertificate
    let firewall: FirewallKeeper

    func run() async throws {
        while true {
            try await supervisor.host.sleep(for: Limits.upkeepEvery)
            await certificate.keep(supervisor.cluster)
            await firewall.look()
            if await supervisor.cluster.selfPeer?.isUnderGlusterd == true { continue }
            for volume in await supervisor.cluster.volumes.values
            where !volume.bricks(of: node.peer).isEmpty {
                let isStarted = volume.head.state == .started
                for task in tasks
                where (isStarted || task.isForStopped) && task.isNeeded(by: volume) {
                    await task.run(for: volume, on: node)
                }
            }
        }
    }
}

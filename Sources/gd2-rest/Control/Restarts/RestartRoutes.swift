import Feature
import Formats
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror

/// Lists the bricks that need a restart, and restarts the bricks that ``RollingRestarts`` skips.
struct RestartRoutes: Sendable {
    let cluster: ClusterAccess
    let nodes: NodeBricks

    var part: ControlPart {
        ControlPart(
            Feature(name: "restarts"), dependents: nil, credentials: nil, routes: [list, restart],
            checks: [
                HealthCheck("pending restarts", codes: ["RESTARTS_PENDING"]) { _ in findings }
            ])
    }

    private var list: FeatureRoute {
        API.pendingRestarts.read { _, core in
            // Query the nodes directly, because their reports lag behind an option change.
            try await core.startedVolumes().gather { volume in
                let bricks = await waiting(volume).map(core.place)
                let info = RestartInfo(
                    volume: "\(volume.name)", bricks: bricks,
                    automatic: !RestartRule.interruptsClients(of: volume))
                return bricks.isEmpty ? [] : [info]
            }.sorted { $0.volume < $1.volume }
        }
    }

    private var restart: FeatureRoute {
        API.restartBricks.change { call, core in
            let bricks = try await waiting(restartable(call, core))
            return DryRunInfo(
                changes: bricks.map {
                    PendingChange(
                        .start, "brick/\(core.place(of: $0))",
                        "\(core.name(of: $0)) would be restarted")
                })
        } answer: { call, core in
            let volume = try await restartable(call, core)
            try await nodes.restart(waiting(volume), of: volume)
        }
    }

    private func restartable(_ call: RouteCall, _ core: any VolumeCore) async throws -> Volume {
        let volume = try await core.startedVolume(call.volume)
        guard RestartRule.interruptsClients(of: volume) else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) does not need a manual restart: "
                    + "its bricks restart automatically, one at a time, "
                    + "once they are all online and healed; see glustercli cluster restarts"
            )
        }
        return volume
    }

    private func waiting(_ volume: Volume) async -> [Brick] {
        let running = await nodes.running(volume.topology.bricks, of: volume)
        return volume.topology.bricks.filter { running[$0.index]?.needsRestart == true }
    }

    private var findings: [FeatureFinding] {
        let state = cluster.reader.current
        return state.volumes.values.compactMap { volume in
            let count = state.bricksNeedingRestart(of: volume).count
            guard count > 0 else { return nil }
            let isManual = RestartRule.interruptsClients(of: volume)
            return FeatureFinding(
                code: "RESTARTS_PENDING", isError: false, volume: volume.name,
                why: "\(count.counted("brick")) must restart to apply changed options",
                next: isManual
                    ? "restart the bricks when clients can tolerate a few seconds of I/O errors"
                    : "the bricks will restart automatically, one at a time, "
                        + "once they are all online and healed; to check progress, run",
                remedy: isManual
                    ? Remedy.restartBricks(of: "\(volume.name)")
                    : Remedy(command: "glustercli cluster restarts"))
        }
    }
}

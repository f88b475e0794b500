import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Reports a gateway's problems on each volume that it exports, or else on shared storage.
enum ExportHealth {
    static let healthCheck = HealthCheck(
        "exports",
        codes: [
            "EXPORT_FAILED", "FAILOVER_SLOW", "GATEWAY_DEGRADED", "GATEWAY_DOWN", "TIMEOUTS_SHORT",
        ],
        examine: ExportHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        guard let storage = try await core.sharedStorage() else { return [] }
        let settings = try await core.settings(Feature.exports.name)
        let stored: ExportRecords
        do { stored = try ExportRecords(settings) } catch {
            return [
                FeatureFinding(
                    code: "EXPORT_FAILED", isError: true, volume: storage.name, why: error.message,
                    next: "the gateways keep running with their previous configuration. To learn "
                        + "how to repair or delete the damaged etcd record, run",
                    command: "glustercli explain EXPORT_FAILED"
                ).with(CheckGap(isClusterWide: true))
            ]
        }
        let short = try await shortTimeouts(core)
        guard !stored.gateways.isEmpty else { return short }
        let known = try await ExportedVolumes(of: stored, core)
        var records = known.withCurrentNames(stored)
        records.exports = records.exports.filter { !known.isPaused($0.value) }
        var all = await GatewayState.all(records.sortedGateways, core).flatMap { state in
            findings(of: state, records.exports(of: state.gateway), storage.name, core)
        }
        all += short + slowFailover(of: storage)
        // A finding is identified by its code and volume.
        return Dictionary(grouping: all) { "\($0.code) \($0.volume)" }.values.map { same in
            var merged = same[0]
            merged.why = same.map(\.why).joined(separator: "; ")
            if Set(same.map(\.node)).count > 1 { merged.node = nil }
            merged.gap = same.compactMap { $0.gap }.first
            return merged
        }
    }

    static func findings(
        of state: GatewayState, _ exports: [Export], _ storage: VolumeName, _ core: any VolumeCore
    ) -> [FeatureFinding] {
        let (name, nodes) = (state.gateway.name, state.nodes(core))
        let volumes = exports.isEmpty ? [storage] : Set(exports.map(\.volume)).sorted()
        let show = "glustercli gateway show \(name)"
        // A standby node would have taken over, unless an unreachable node is active.
        let mayBeActive = state.hasStandby && nodes.contains { $0.state == .unknown }
        guard state.active != nil || mayBeActive else {
            return volumes.map {
                FeatureFinding(
                    code: "GATEWAY_DOWN", isError: true, volume: $0,
                    why: "gateway \(name) is not active on any reachable node: "
                        + "\(state.summary(core))",
                    next: "the gateway needs at least one healthy node; to check its nodes, run",
                    command: show
                ).with(CheckGap(hiding: ["EXPORT_FAILED", "GATEWAY_DEGRADED"]))
            }
        }
        let failed = state.active.flatMap { state.reports[$0]?.failedExports } ?? [:]
        let broken = exports.compactMap { export in
            failed["\(export.name)"].map {
                FeatureFinding(
                    code: "EXPORT_FAILED", isError: true, volume: export.volume,
                    why: "export \(export.name) is failing: \($0)",
                    next: "check why the export failed, then fix the problem or delete the export",
                    command: show)
            }
        }
        let unfit = nodes.filter { $0.problem != nil && $0.state != .maintenance }
        guard !unfit.isEmpty else { return broken }
        guard broken.isEmpty else {
            let gap = CheckGap(hiding: ["GATEWAY_DEGRADED"])
            return broken + volumes.map { FeatureFinding.skipped($0, gap: gap) }
        }
        return volumes.map { volume -> FeatureFinding in
            var finding = FeatureFinding(
                code: "GATEWAY_DEGRADED", isError: false, volume: volume,
                why: "gateway \(name) is degraded: " + unfit.map(\.summary).joined(separator: ", "),
                next: "fix these nodes so that the gateway can fail over to them",
                command: show)
            if unfit.count == 1, unfit[0].state == .unknown { finding.node = unfit[0].name }
            // Only the active node reports failed exports.
            if state.active == nil {
                finding.gap = CheckGap(hiding: ["EXPORT_FAILED", "GATEWAY_DOWN"])
            }
            return finding
        }
    }

    /// Older nodes still depend on the short timeouts, so the advice waits for the upgrade's end.
    private static func shortTimeouts(_ core: any VolumeCore) async throws(GD2Error)
        -> [FeatureFinding]
    {
        let volumes = try await core.volumes().filter { !FailoverOptions.shortened(in: $0).isEmpty }
        guard !volumes.isEmpty, try await ExportDependents.isGateOpen(core) else { return [] }
        return volumes.map { volume -> FeatureFinding in
            let keys = FailoverOptions.shortened(in: volume).joined(separator: " ")
            return FeatureFinding(
                code: "TIMEOUTS_SHORT", isError: false, volume: volume.name,
                why: "the volume's TCP timeouts are 5 s, "
                    + "so a brick that pauses under load can cause write errors",
                next: "exports no longer need these timeouts. To restore the defaults "
                    + "for new connections, run",
                command: "glustercli volume reset \(volume.name) \(keys)")
        }
    }

    private static func slowFailover(of volume: Volume) -> [FeatureFinding] {
        let slow = FailoverOptions.slow(in: volume)
        guard !slow.isEmpty else { return [] }
        let pairs = slow.map { "\($0) \(FailoverOptions.timeouts[$0] ?? "")" }
        var remedy = Remedy(
            command: "glustercli volume set \(volume.name) " + pairs.joined(separator: " "))
        if slow.count == 1, let value = FailoverOptions.timeouts[slow[0]] {
            remedy = .setOption(slow[0], to: value, of: "\(volume.name)")
        }
        return [
            FeatureFinding(
                code: "FAILOVER_SLOW", isError: false, volume: volume.name,
                why: "the volume's TCP timeouts are too long, "
                    + "so NFS and SMB clients can stall when a node fails",
                next: "new timeouts take effect when a gateway moves to another node (glustercli "
                    + "gateway move). To shorten the timeouts, run",
                remedy: remedy)
        ]
    }
}

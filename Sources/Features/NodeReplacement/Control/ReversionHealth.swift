import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// Reports the bricks that came back from an old image.
enum ReversionHealth {
    static let check = HealthCheck(
        "reverted bricks", codes: ["BRICK_REVERTED"], examine: ReversionHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let records = try await RevertedBrick.table.all(core)
        guard !records.isEmpty else { return [] }
        var findings: [FeatureFinding] = []
        for volume in try await core.volumes() {
            for brick in volume.topology.bricks {
                guard let record = records[RevertedBrick.key(of: brick)] else { continue }
                findings.append(finding(for: record, brick, of: volume, core))
            }
        }
        return findings
    }

    private static func finding(
        for record: RevertedBrick, _ brick: Brick, of volume: Volume, _ core: any VolumeCore
    ) -> FeatureFinding {
        var finding = FeatureFinding(
            code: "BRICK_REVERTED", isError: record.isOutdated, volume: volume.name,
            why: "brick \(core.name(of: brick)) was reverted to an old image",
            next: "to delete the old files, log in to \(core.peerName(brick.peer)) and run",
            command: "rm -rf \(brick.path.revertedFiles.shellWord)")
        switch record.state {
        case .waiting(let cause):
            finding.why += ", and cannot be rebuilt yet: \(cause)"
            finding.next =
                "clients may read old files while the brick is online (see "
                + "docs/operators/nodes.md); to check the rest of its set, run"
            finding.command = "glustercli volume status \(volume.name)"
        case .full:
            finding.why += "; it is stopped, because its old files leave no space to rebuild it"
            finding.bricks = [brick.id]
        case .kept:
            finding.why += ", and no other brick has the later changes"
            finding.next = "restore them from a backup or snapshot; to list snapshots, run"
            finding.command = "glustercli snapshot list \(volume.name)"
        case .rebuilt: finding.why += " and has been reset; its old files still use space"
        }
        return finding
    }
}

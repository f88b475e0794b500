import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// Reports disks that predict their failure, and failed disks that are not devices.
enum DiskHealth {
    static let healthCheck = HealthCheck(
        "disks", codes: ["DISK_FAILED", "DISK_FAILING"], examine: DiskHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let all: [Volume] = try await core.volumes().sorted { $0.name < $1.name }
        guard let first = all.first else { return [] }
        var volumes: [PeerID: [Volume]] = [:]
        for peer in try await core.peers().values where !peer.isWitness { volumes[peer.id] = [] }
        for volume in all {
            for peer in Set(volume.topology.bricks.map(\.peer)) {
                volumes[peer, default: []].append(volume)
            }
        }
        let reports = await core.query(DeviceCalls.health, true, on: Set(volumes.keys))
        return volumes.keys.sorted().flatMap { (peer: PeerID) -> [FeatureFinding] in
            let own: [Volume] = volumes[peer] ?? []
            return findings(
                in: try? reports[peer]?.get(), of: core.peerName(peer), own,
                under: own.first ?? first)
        }
    }

    /// `report` is nil if the node did not respond, which other checks report. `first` is the
    /// volume that carries the cluster-wide findings.
    static func findings(
        in report: DiskReport?, of node: String, _ volumes: [Volume], under first: Volume
    ) -> [FeatureFinding] {
        guard let report else {
            let gap = CheckGap(hiding: ["DISK_FAILING"], isClusterWide: true)
            return volumes.map { FeatureFinding.skipped($0.name, gap: CheckGap()) }
                + [FeatureFinding.skipped(first.name, gap: gap)]
        }
        var found = report.failures.compactMap { finding(of: $0, on: node, volumes) }
        for volume in volumes
        where volume.topology.bricks.contains(where: { report.unchecked.contains($0.id) }) {
            found.append(.skipped(volume.name))
        }
        for (disk, cause) in report.predictions.sorted(by: { $0.key < $1.key }) {
            var warning = FeatureFinding(
                code: "DISK_FAILING", isError: false, volume: first.name,
                why: "a disk of \(node) (\(disk)) predicts its own failure: \(cause)",
                next: "replace the disk soon; to see what uses the disk, run",
                command: "glustercli device scan \(node.shellWord)")
            warning.isClusterWide = true
            found.append(warning)
        }
        return found
    }

    private static func finding(of failure: DiskReport.Failure, on node: String, _ all: [Volume])
        -> FeatureFinding?
    {
        let isAffected = { (brick: Brick) -> Bool in failure.bricks.contains(brick.id) }
        let volumes = all.filter { $0.topology.bricks.contains(where: isAffected) }
        guard let volume = volumes.first else { return nil }
        var name = "the disk at \(node):\(failure.mountPoint)"
        if let disk = failure.disk { name += " (\(disk))" }
        if volumes.count > 1 {
            name += ", shared with \((volumes.count - 1).counted("other volume")),"
        }
        let place = "\(node.shellWord) \(failure.mountPoint.shellWord)"
        var found = FeatureFinding(
            code: "DISK_FAILED", isError: true, volume: volume.name,
            why: "\(name) is unusable: \(failure.problem)",
            next: "remount the disk, or mount a new disk in its place and run",
            remedy: .moveBricks(on: node, with: "device replace \(place)"))
        if volumes.allSatisfy({ $0.topology.layout == .distribute }) {
            found.next = "the disk has the only copy of its files; repair and remount it, then run"
            found.command = "glustercli volume status \(volume.name)"
        } else if failure.mountPoint == "/" {
            found.next =
                "repair the system disk and reboot \(node), or reinstall the node, run glustercli "
                + "peer pair there to get a code, then run"
            found.command =
                "glustercli peer replace \(node.shellWord) \(node.shellWord) --code CODE"
        }
        found.bricks = failure.bricks
        return found
    }
}

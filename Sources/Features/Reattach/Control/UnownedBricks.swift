import Feature
import GD2Error
import GlusterModel

enum UnownedBricks {
    static let healthCheck = HealthCheck(
        "unowned bricks", codes: ["STORE_BEHIND"], examine: UnownedBricks.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        // A witness need not run gd2-brickd, so its query could fail forever.
        let witnesses = try await core.peers().values.filter { $0.isWitness }.map(\.id)
        let peers = try await core.allPeers().subtracting(witnesses)
        let volumes = try await core.volumes()
        let survey = await FormerSurvey(of: peers, core)
        let lost = survey.records.filter { $0.volume.unowned != nil }
        var findings: [FeatureFinding] = []
        for (id, records) in Dictionary(grouping: lost, by: \.volume.id) {
            let stored = volumes.first { $0.id == id }
            let name = stored?.name ?? records[0].volume.name
            let owned = Set(stored?.topology.allBricks.map(\.id) ?? [])
            let places = records.flatMap { peer, record in
                (record.unowned ?? []).filter { !owned.contains($0.id) }
                    .map { "\(core.peerName(peer)):\($0.path)" }
            }
            let more = places.count > 3 ? " and \(places.count - 3) more" : ""
            let bricks =
                places.isEmpty
                ? ""
                : "; these bricks are not part of any volume: "
                    + "\(places.prefix(3).joined(separator: ", "))\(more)"
            findings.append(
                FeatureFinding(
                    code: "STORE_BEHIND", isError: true, volume: name,
                    why: (stored == nil
                        ? "the store (etcd) was restored from a backup that does not "
                            + "include this volume"
                        : "the store (etcd) was restored from a backup "
                            + "that has outdated bricks or options for this volume, "
                            + "so the volume's bricks are stopped")
                        + bricks,
                    next: "to recover the volume's latest brick list and options "
                        + "from its nodes, run",
                    command: "glustercli volume attach \(name)"))
        }
        // Unreachable nodes are reported in a separate finding. They may have bricks of any volume.
        if !survey.failures.isEmpty, let name = try? VolumeName(validating: "store") {
            findings.append(FeatureFinding.skipped(name, gap: CheckGap(isClusterWide: true)))
        }
        return findings
    }
}

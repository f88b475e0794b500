import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Imports glusterd's volumes into gd2 without changing their bricks.
enum ImportVolumesRoute {
    static let route = API.importVolumes.change(
        plan: { body, _, core in
            let found = try await found(body.volumes, ClusterCheck(core))
            return DryRunInfo(
                changes: found.filter { problem(of: $0) == nil }.map { found in
                    PendingChange(
                        .create, "volume/\(found.info.name)",
                        "volume \(found.info.name) would be imported")
                }, notes: found.compactMap { problem(of: $0) })
        },
        answer: { body, call, core in
            guard body.volumes.count <= ImportVolumesReq.volumesMax else {
                throw GD2Error(
                    .invalid, "specify at most \(ImportVolumesReq.volumesMax) volumes at a time")
            }
            var results: [ImportResult] = []
            // While glusterd still manages some nodes, importing a volume twice is not an error.
            let isMixed = try await core.peers().values.contains(where: \.isUnderGlusterd)
            let cluster = try await ClusterCheck(core)
            let all = try await found(body.volumes, cluster)
            if all.contains(where: { problem(of: $0) == nil }) {
                try await ClusterSettings.bringOnce(cluster, for: call)
            }
            for found in all {
                var result = ImportResult(name: found.info.name, message: problem(of: found))
                do throws(GD2Error) {
                    if let volume = found.volume, result.message == nil {
                        try await RunningBricks(cluster).keepNodeIDs(for: volume)
                        try await core.adopt(volume, with: .adoptBricks, nil, for: call)
                        result.started = volume.head.state == .started
                    }
                    // An earlier import may have been interrupted before this step.
                    if found.info.imported || result.message == nil {
                        try await ImportedLimits(core: core).bring(to: found.info.name)
                        // Repeating this later would restore snapshots and sessions deleted since.
                        if isMixed || !found.info.imported {
                            try await cluster.handOver(found, for: call)
                        }
                        if isMixed { result.message = nil }
                    }
                } catch { result.message = error.message }
                results.append(result)
            }
            return results
        })

    /// Throws if glusterd is running on a node that is not marked as managed by glusterd. Both
    /// daemons would start the same bricks there.
    private static func found(
        _ names: [String], _ cluster: ClusterCheck
    ) async throws(GD2Error) -> [ClusterCheck.Found] {
        guard !names.isEmpty else {
            throw GD2Error(.invalid, "specify the volumes to import in \"volumes\"")
        }
        if let twins = cluster.nodes.findings.first(where: {
            $0.code == ImportCode.idTwice.rawValue
        }) {
            throw GD2Error(
                .conflict,
                "cannot import volumes: on node \(twins.name ?? ""), \(twins.why); "
                    + "\(twins.next) "
                    + "(\(twins.command))")
        }
        let running = cluster.nodes.records.filter(\.value.isRunning).keys.filter {
            cluster.peer($0)?.isUnderGlusterd != true
        }.sorted()
        guard running.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot import volumes: glusterd is running on \(VolumeCheck.list(running)); "
                    + "stop it first with systemctl disable --now glusterd, which also stops its "
                    + "bricks"
            )
        }
        if let unknown = names.first(where: { !cluster.names.contains($0) }) {
            throw GD2Error(
                .notFound,
                "volume \(unknown) does not exist in glusterd; see glustercli import check")
        }
        let bricks = try await RunningBricks(cluster)
        return await cluster.volumes(names).map { found in
            var found = found
            if let blocker = found.volume.flatMap(bricks.blocker) { found.findings.append(blocker) }
            return found
        }
    }

    /// Returns why a volume cannot be imported, or nil if it can be.
    private static func problem(of found: ClusterCheck.Found) -> String? {
        if found.info.imported { return "volume \(found.info.name) is already imported" }
        return found.findings.first { $0.severity == "error" }.map { finding in
            "cannot import volume \(found.info.name): \(finding.why); \(finding.next) "
                + "(\(finding.command))"
        }
    }
}

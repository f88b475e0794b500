import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Makes volumes of glusterd gd2's, with their bricks as they are.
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
                    .invalid, "name at most \(ImportVolumesReq.volumesMax) volumes at a time")
            }
            var results: [ImportResult] = []
            // Then a volume that is there already is no mistake.
            let isMixed = try await core.peers().values.contains(where: \.isUnderGlusterd)
            let cluster = try await ClusterCheck(core)
            for found in try await found(body.volumes, cluster) {
                var result = ImportResult(name: found.info.name, message: problem(of: found))
                do throws(GD2Error) {
                    if let volume = found.volume, result.message == nil {
                        try await RunningBricks(cluster).keepNodeIDs(for: volume)
                        try await core.adopt(volume, with: .adoptBricks, nil, for: call)
                        result.started = volume.head.state == .started
                    }
                    // An import may have ended before that.
                    if found.info.imported || result.message == nil {
                        try await ImportedLimits(core: core).bring(to: found.info.name)
                        // Later it would bring back what was deleted since.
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

    /// Throws while a glusterd runs that gd2 does not give way to: it would start bricks that gd2
    /// has started.
    private static func found(
        _ names: [String], _ cluster: ClusterCheck
    ) async throws(GD2Error) -> [ClusterCheck.Found] {
        guard !names.isEmpty else {
            throw GD2Error(.invalid, "name the volumes to import in \"volumes\"")
        }
        if let twins = cluster.nodes.findings.first(where: {
            $0.code == ImportCode.idTwice.rawValue
        }) {
            throw GD2Error(
                .conflict,
                "nothing was imported: \(twins.name ?? ""): \(twins.why): \(twins.next) "
                    + "(\(twins.command))")
        }
        let running = cluster.nodes.records.filter(\.value.isRunning).keys.filter {
            cluster.peer($0)?.isUnderGlusterd != true
        }.sorted()
        guard running.isEmpty else {
            throw GD2Error(
                .conflict,
                "nothing was imported: glusterd runs on \(VolumeCheck.list(running)): stop it "
                    + "there (systemctl disable --now glusterd)")
        }
        if let unknown = names.first(where: { !cluster.names.contains($0) }) {
            throw GD2Error(
                .notFound, "glusterd has no volume \(unknown): see glustercli import check")
        }
        let bricks = try await RunningBricks(cluster)
        return await cluster.volumes(names).map { found in
            var found = found
            if let blocker = found.volume.flatMap(bricks.blocker) { found.findings.append(blocker) }
            return found
        }
    }

    /// Why a volume cannot be imported; nil when it can.
    private static func problem(of found: ClusterCheck.Found) -> String? {
        if found.info.imported { return "volume \(found.info.name) is in gd2 already" }
        return found.findings.first { $0.severity == "error" }.map { finding in
            "volume \(found.info.name): \(finding.why): \(finding.next) (\(finding.command))"
        }
    }
}

public import Feature
import GlusterModel
import RESTAPI
import ReattachAPI

extension Feature {
    /// Recovers volumes that are missing from or outdated in a restored store, and restores deleted
    /// volumes from the trash.
    public static let reattach = Feature(
        name: "reattach", routes: ReattachRoutes.all, examine: UnownedBricks.examine)
}

enum ReattachRoutes {
    static let all = [
        route("VolumeAttach", "attach") { former, request, call in
            try await former.attach(
                fence: request.fence, discardsData: request.discardData == true, for: call)
        },
        route("VolumeAbandon", "abandon") { former, request, call in
            try await former.abandon(fence: request.fence, for: call)
        },
    ].needing(.admin, isScoped: false)

    /// In a dry run, `change` receives nil as its call.
    private static func route(
        _ name: String, _ verb: String,
        _ change: @escaping @Sendable (KeptVolume, AttachReq, RouteCall?) async throws -> DryRunInfo
    ) -> FeatureRoute {
        var route = FeatureRoute.post(
            name, "\(AttachReq.path)/{name}/\(verb)", body: AttachReq.self,
            plan: { request, call, core in
                try await change(KeptVolume(call.parameters["name"] ?? "", core), request, nil)
            },
            { request, call, core in
                _ = try await change(KeptVolume(call.parameters["name"] ?? "", core), request, call)
            })
        route.absent = AttachReq()
        return route
    }
}

enum UnownedBricks {
    @Sendable static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        // An unreadable store and unreachable nodes are reported in separate findings.
        guard let peers = try? await core.allPeers(), let volumes = try? await core.volumes() else {
            return []
        }
        let lost = await FormerSurvey(of: peers, core).records.filter { $0.volume.unowned != nil }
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
                ? "" : "; no volume owns \(places.prefix(3).joined(separator: ", "))\(more)"
            findings.append(
                FeatureFinding(
                    code: "STORE_BEHIND", isError: true, volume: name,
                    why: (stored == nil
                        ? "it is missing from the restored store"
                        : "the restored store has an outdated topology, so its bricks are stopped")
                        + bricks,
                    next: "attach the volume to restore the definition that its nodes last used",
                    command: "glustercli volume attach \(name)"))
        }
        return findings
    }
}

import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Predicts the effect of a hypothetical failure, combined with any current failures.
enum WhatIf {
    static let route = API.whatIf.read { call, core in try await answer(call.query, core) }

    static func answer(_ query: [String: String], _ core: any VolumeCore) async throws(GD2Error)
        -> WhatIfInfo
    {
        var before = try await FailureSurvey(core)
        let (name, parts) = try await failure(query, before, core)
        let affected = before.volumes.filter { volume in
            volume.head.state == .started && volume.topology.allBricks.contains { $0.isOn(parts) }
        }
        guard let sample = affected.first else { return WhatIfInfo(failure: name, volumes: []) }
        await before.findNewBricks(in: affected, core)
        await before.probeDownNodes(core)
        var after = before
        after.assume(parts)
        let plan = RebuildPlan(after)
        let items = Dictionary(grouping: plan.items, by: \.volume.id)
        let (excess, seesAll) = (plan.excessFailures, seesAllVolumes(sample, core))
        var ranked: [(rank: (Int, Int, VolumeName), info: WhatIfVolume)] = []
        for volume in affected {
            let health = VolumeHealth(of: volume, state: after.state)
            let outcomes = items[volume.id, default: []].map {
                outcome($0.blocker ?? excess, seesAll: seesAll)
            }
            let worst = outcomes.max { $0.rebuild.severity < $1.rebuild.severity }
            let info = WhatIfVolume(
                name: "\(volume.name)",
                before: VolumeHealth(of: volume, state: before.state).state.rawValue,
                after: health.state.rawValue, toleratedFailures: health.toleratedFailures,
                rebuild: worst?.rebuild ?? .unknown, reason: worst?.reason)
            let survives = health.state == .unavailable ? -1 : health.toleratedFailures
            ranked.append(((survives, -info.rebuild.severity, volume.name), info))
        }
        return WhatIfInfo(failure: name, volumes: ranked.sorted { $0.rank < $1.rank }.map(\.info))
    }

    private static func outcome(_ blocker: RebuildBlocker?, seesAll: Bool)
        -> (rebuild: WhatIfVolume.Rebuild, reason: String?)
    {
        guard let blocker else {
            if seesAll { return (.automatic, nil) }
            return (
                .unknown,
                "cannot check whether there is enough space to rebuild the bricks: "
                    + "other volumes may use the same devices, "
                    + "and you do not have permission to view all volumes"
            )
        }
        switch blocker.kind {
        case .noCopy: return (.impossible, blocker.reason)
        // The reason lists all devices, which needs a cluster-wide role.
        case .noSpace: return (.noSpace, seesAll ? blocker.reason : "no suitable device")
        case .manual, .fence, .tooManyFailures, .maintenance, .refused:
            return (.manual, blocker.reason)
        }
    }

    /// A role that is limited to some volumes hides the space that other volumes use. No name
    /// pattern except `*` matches two names with different first characters.
    private static func seesAllVolumes(_ sample: Volume, _ core: any VolumeCore) -> Bool {
        ["0-any-volume", "1-any-volume"].allSatisfy { text in
            guard let name = try? VolumeName(validating: text) else { return false }
            var volume = sample
            volume.head.name = name
            return (try? core.requireGrant(for: volume)) != nil
        }
    }

    private static func failure(
        _ query: [String: String], _ survey: FailureSurvey, _ core: any VolumeCore
    ) async throws(GD2Error) -> (name: String, parts: Set<FailedPart>) {
        switch (query["node"], query["device"], query["zone"]) {
        case (let node?, nil, nil):
            let peer = try await core.peer(node)
            return ("node \(peer.name)", [.node(peer.id)])
        case (let node?, let path?, nil):
            let entry = try survey.inventory.entry(await core.peer(node), path)
            return ("device \(entry.name)", [.device(entry.device.key)])
        case (nil, nil, let zone?):
            let zones = try await core.peers().mapValues { $0.metadata[zoneMetadataKey] }
            let members = zones.filter {
                ($0.value ?? "\($0.key)").lowercased() == zone.lowercased()
            }
            guard !members.isEmpty else {
                let known = Set(zones.values.compactMap(\.self)).sorted().joined(separator: ", ")
                let next =
                    known.isEmpty
                    ? "assign zones with glustercli peer set NODE --zone ZONE"
                    : "known zones: \(known)"
                throw GD2Error(.notFound, "zone \(zone.prefix(100)) does not exist; \(next)")
            }
            return ("zone \(zone)", Set(members.keys.map(FailedPart.node)))
        default:
            throw GD2Error(
                .invalid,
                "specify the failure to simulate: set the query parameter \"node\" or \"zone\", "
                    + "or both \"node\" and \"device\"")
        }
    }
}

extension WhatIfVolume.Rebuild {
    /// The cases are declared from best to worst.
    fileprivate var severity: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}

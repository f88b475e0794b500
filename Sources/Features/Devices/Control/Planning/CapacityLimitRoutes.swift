import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI

enum CapacityLimitRoutes {
    static let all: [FeatureRoute] = [
        API.capacityLimitList.read { _, core in
            let volumes = try await core.volumes()
            return try await CapacityLimits(core).all.map { $0.counting(volumes) }
        },
        API.capacityLimitSet.change(plan: planSet) { limit, _, core in
            try await CapacityLimits.table.set(limit.volumes, valid(limit), core)
        },
        API.capacityLimitDelete.change(plan: planDelete) { call, core in
            try await CapacityLimits.table.set(known(call, core), nil, core)
        },
    ]

    private static func planSet(_ limit: CapacityLimit, _: RouteCall, _: any VolumeCore)
        async throws
        -> DryRunInfo
    {
        plan(.set, try valid(limit).volumes, "be set")
    }

    private static func planDelete(_ call: RouteCall, _ core: any VolumeCore) async throws
        -> DryRunInfo
    {
        plan(.delete, try await known(call, core), "be deleted")
    }

    private static func plan(_ action: PendingChange.Action, _ volumes: String, _ what: String)
        -> DryRunInfo
    {
        DryRunInfo(changes: [
            PendingChange(
                action, "limit/\(volumes)", "the capacity limit for \(volumes) would \(what)")
        ])
    }

    static func valid(_ limit: CapacityLimit) throws(GD2Error) -> CapacityLimit {
        let sample =
            limit.volumes.hasSuffix("*") ? limit.volumes.dropLast() + "x" : limit.volumes[...]
        guard (try? VolumeName(validating: String(sample))) != nil else {
            throw GD2Error(
                .invalid, "specify a volume name, or a name prefix followed by * (such as web-*)")
        }
        guard limit.size != nil || limit.count != nil, limit.count ?? 0 >= 0 else {
            throw GD2Error(
                .invalid, "specify a maximum size, or a maximum number of volumes (0 or more)")
        }
        return CapacityLimit(volumes: limit.volumes, size: limit.size, count: limit.count)
    }

    private static func known(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> String
    {
        let volumes = call.parameters["volumes"] ?? ""
        guard try await CapacityLimits.table.all(core)[volumes] != nil else {
            throw GD2Error(
                .notFound,
                "no capacity limit is set for \(volumes.prefix(100)); see glustercli device limit "
                    + "list"
            )
        }
        return volumes
    }
}

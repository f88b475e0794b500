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
        API.capacityLimitSet.change(plan: planSet) { limit, call, core in
            try await core.changingDevices {
                let plan = try await planSet(limit, call, core)
                try await CapacityLimits.table.set(limit.volumes, valid(limit), core)
                await core.reportLosses(in: plan, of: nil)
            }
        },
        API.capacityLimitDelete.change(plan: planDelete) { call, core in
            try await core.changingDevices {
                let plan = try await planDelete(call, core)
                try await CapacityLimits.table.set(known(call, core), nil, core)
                await core.reportLosses(in: plan, of: nil)
            }
        },
    ]

    /// A request replaces the whole limit, so an omitted maximum is removed.
    private static func planSet(_ limit: CapacityLimit, _: RouteCall, _ core: any VolumeCore)
        async throws -> DryRunInfo
    {
        let volumes = try valid(limit).volumes
        let old = try await CapacityLimits.table.all(core)[volumes]
        let object = "limit/\(volumes)"
        var changes = [
            PendingChange(.set, object, "the capacity limit for \(volumes) would be set")
        ]
        if let size = old?.size, limit.size == nil {
            let text = "the size limit of \(ByteSize.text(size)) for \(volumes) would be removed"
            changes.append(.loss(of: object, text))
        }
        if let count = old?.count, limit.count == nil {
            let text = "the count limit of \(count) for \(volumes) would be removed"
            changes.append(.loss(of: object, text))
        }
        return DryRunInfo(changes: changes)
    }

    private static func planDelete(_ call: RouteCall, _ core: any VolumeCore) async throws
        -> DryRunInfo
    {
        let volumes = try await known(call, core)
        let text = "the capacity limit for \(volumes) would be deleted"
        return DryRunInfo(changes: [.loss(of: "limit/\(volumes)", text)])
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

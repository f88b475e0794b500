import DevicesAPI
import Feature
import GD2Error
import GlusterModel
import RESTAPI

/// How much groups of volumes may have. Roles are for the same groups.
struct CapacityLimits: Sendable {
    static let shelf = Shelf<CapacityLimit>(name: "capacity-limits")

    let all: [CapacityLimit]

    /// Throws if the volume, which may be new, must not get so many bytes more.
    func check(_ name: VolumeName, gets bytes: UInt64, _ inventory: Inventory) throws(GD2Error) {
        for limit in all.filter({ $0.covers(name) }).map({ $0.counting(inventory.volumes.values) })
        {
            let used = limit.usedSize ?? 0
            if let size = limit.size, used + bytes > size {
                throw GD2Error(
                    .conflict,
                    "volumes \(limit.volumes) have \(ByteSize.text(used)) and may have "
                        + "\(ByteSize.text(size)), so \(name) cannot get \(ByteSize.text(bytes)): "
                        + "see glustercli device limit list")
            }
            if let count = limit.count, inventory.volumes[name] == nil,
                limit.usedCount ?? 0 >= count
            {
                throw GD2Error(
                    .conflict,
                    "there may be only \(count) of volumes \(limit.volumes): see "
                        + "glustercli device limit list"
                )
            }
        }
    }
}

extension CapacityLimits {
    init(_ core: any VolumeCore) async throws(GD2Error) {
        all = try await Self.shelf.all(core).values.sorted { $0.volumes < $1.volumes }
    }
}

extension CapacityLimit {
    func covers(_ name: VolumeName) -> Bool {
        volumes.hasSuffix("*") ? "\(name)".hasPrefix(volumes.dropLast()) : "\(name)" == volumes
    }

    /// With what its volumes have.
    func counting(_ all: some Sequence<Volume>) -> CapacityLimit {
        let sizes = all.filter { covers($0.name) }.compactMap(\.topology.capacity)
        var limit = self
        (limit.usedSize, limit.usedCount) = (sizes.reduce(0, +), sizes.count)
        return limit
    }
}

enum LimitRoutes {
    private static let path = "/v1/capacity-limits"

    static let all: [FeatureRoute] = [
        .get("CapacityLimitList", path) { _, core in
            let volumes = try await core.volumes()
            return try await CapacityLimits(core).all.map { $0.counting(volumes) }
        },
        .post(
            "CapacityLimitSet", path, body: CapacityLimit.self,
            plan: planSet
        ) { limit, _, core in
            try await CapacityLimits.shelf.set(limit.volumes, valid(limit), core)
        },
        .delete(
            "CapacityLimitDelete", path + "/{volumes}",
            plan: planDelete
        ) { call, core in
            try await CapacityLimits.shelf.set(known(call, core), nil, core)
        },
    ]

    private static func planSet(_ limit: CapacityLimit, _: RouteCall, _: any VolumeCore)
        async throws
        -> DryRunInfo
    {
        plan(.set, try valid(limit).volumes, "get a limit")
    }

    private static func planDelete(_ call: RouteCall, _ core: any VolumeCore) async throws
        -> DryRunInfo
    {
        plan(.delete, try await known(call, core), "have no limit")
    }

    private static func plan(_ action: PendingChange.Action, _ volumes: String, _ what: String)
        -> DryRunInfo
    {
        DryRunInfo(changes: [
            PendingChange(action, "limit/\(volumes)", "volumes \(volumes) would \(what)")
        ])
    }

    static func valid(_ limit: CapacityLimit) throws(GD2Error) -> CapacityLimit {
        let sample =
            limit.volumes.hasSuffix("*") ? limit.volumes.dropLast() + "x" : limit.volumes[...]
        guard (try? VolumeName(validating: String(sample))) != nil else {
            throw GD2Error(
                .invalid, "name a volume, or the beginning of names followed by *: web-*")
        }
        guard limit.size != nil || limit.count != nil, limit.count ?? 0 >= 0 else {
            throw GD2Error(.invalid, "a limit needs a size, or a count of 0 or more")
        }
        return CapacityLimit(volumes: limit.volumes, size: limit.size, count: limit.count)
    }

    private static func known(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> String
    {
        let volumes = call.parameters["volumes"] ?? ""
        guard try await CapacityLimits.shelf.all(core)[volumes] != nil else {
            throw GD2Error(
                .notFound,
                "volumes \(volumes.prefix(100)) have no limit: see glustercli device limit list")
        }
        return volumes
    }
}

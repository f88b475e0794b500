import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import RESTAPI

/// The routes for directory limits, which GD2 defined but never finished.
enum LimitRoutes {
    static let all: [FeatureRoute] = [
        API.quotaList.read { call, core in
            if call.query["show"] == "paths" { return try await paths(call, core) }
            let volume = try await QuotaRoutes.listed(call, core)
            if let path = call.query["path"] {
                return [try await LimitList(volume, core).usage(of: LimitText.path(path))]
            }
            return try await LimitList(volume, core).all()
        },
        API.quotaLimit.change(plan: planLimit) { try await set($0, $1, $2) },
        API.quotaRemove.change(plan: planRemoval) { call, core in
            let change = try await removing(call, core)
            try await execute(change, core)
            await core.reportLosses(in: plan(ofRemoval: change), of: change.volume)
        },
    ]

    private static func paths(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> [DirectoryUsage]
    {
        var volume = try await core.volume(call.volume)
        if !QuotaOption.isOn(volume) || LimitRecovery.isPending(volume) {
            // This throws the reason why there is no complete list.
            volume = try await QuotaRoutes.listed(call, core)
        }
        let records = try await LimitList(volume, core).records().filter { !$0.value.isEmpty }
        let paths = records.map { DirectoryUsage(path: $0.value.path, gfid: $0.key) }
        return paths.sorted { $0.path < $1.path }
    }

    /// New limits of one directory.
    struct Change {
        var volume: Volume
        var gfid: String
        var before: QuotaLimits?
        var limits: QuotaLimits
    }

    static func set(_ body: QuotaLimitReq, _ call: RouteCall, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        try await execute(limiting(body, call, core), core)
    }

    /// Writes to the store first, so that the nodes can complete an interrupted change.
    private static func execute(_ change: Change, _ core: any VolumeCore) async throws(GD2Error) {
        let (volume, gfid) = (change.volume, change.gfid)
        let feature = QuotaLimits.feature
        try await core.setRecords([gfid: change.limits], feature, of: volume)
        do throws(GD2Error) {
            let spec = LimitCalls.Spec(volume: volume.id, limits: [gfid: change.limits])
            let problems = try await LimitList(volume, core).sendToFirst(LimitCalls.apply, spec)
            if let problem = problems[gfid] {
                throw GD2Error(
                    .unavailable,
                    "cannot change the limit on \(change.limits.path) in volume \(volume.name): "
                        + problem)
            }
        } catch {
            // Some bricks may have the new limit, or may still get it. Restore the old record, and
            // the nodes will reconcile all bricks with it. A removal is not rolled back.
            if !change.limits.isEmpty {
                let old = change.before ?? QuotaLimits(path: change.limits.path)
                try? await core.setRecords([gfid: old], feature, of: volume)
            }
            throw error
        }
        // Keep the empty record if the volume has snapshots. Restoring a snapshot brings the limit
        // back, and the record makes the nodes remove it again.
        if change.limits.isEmpty, try await !core.takenNames("snapshots").values.contains(volume.id)
        {
            try await core.setRecords([gfid: QuotaLimits?.none], feature, of: volume)
        }
    }

    private static func limiting(
        _ body: QuotaLimitReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Change {
        let volume = try await QuotaRoutes.listed(call, core)
        guard body.size != nil || body.objects != nil else {
            throw GD2Error(
                .invalid, "specify size-usage-limit, object-count-limit or both")
        }
        guard body.objects == nil || volume.options[QuotaOption.objects] == "on" else {
            throw GD2Error(
                .conflict,
                "cannot limit the number of files in volume \(volume.name): inode quota is off; "
                    + "to turn it on, disable quota (this removes all limits), enable quota, "
                    + "then set the limits again")
        }
        let path = try LimitText.path(body.path)
        let gfid = try await LimitList(volume, core).gfid(of: path)
        let before = try await LimitList(volume, core).records()[gfid]
        var limits = before ?? QuotaLimits(path: path)
        limits.path = path
        try limits.take(body)
        return Change(volume: volume, gfid: gfid, before: before, limits: limits)
    }

    /// `type=size` or `type=objects` removes only that limit.
    private static func removing(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Change {
        let volume = try await QuotaRoutes.listed(call, core)
        let path = try LimitText.path(call.query["path"] ?? "")
        let list = LimitList(volume, core)
        let records = try await list.records()
        // The directory may have been deleted or replaced.
        let gfid = (try? await list.gfid(of: path)).flatMap { records[$0] == nil ? nil : $0 }
        guard let key = gfid ?? records.first(where: { $0.value.path == path })?.key,
            let before = records[key]
        else { throw noLimit(path, volume) }
        var limits = before
        switch call.query["type"]?.lowercased() {
        case nil, "": (limits.size, limits.objects) = (nil, nil)
        case "size" where limits.size != nil: limits.size = nil
        case "objects" where limits.objects != nil: limits.objects = nil
        case "size", "objects": throw noLimit(path, volume)
        case let type?:
            throw GD2Error(
                .invalid, "invalid limit type \"\(type.prefix(50))\": expected size or objects")
        }
        return Change(volume: volume, gfid: key, before: before, limits: limits)
    }

    private static func noLimit(_ path: String, _ volume: Volume) -> GD2Error {
        GD2Error(
            .notFound,
            "\(path) in volume \(volume.name) has no quota limit of the requested type (size or "
                + "objects); see glustercli quota list \(volume.name)")
    }

    // MARK: Dry runs

    private static func planLimit(
        _ body: QuotaLimitReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let change = try await limiting(body, call, core)
        let limits = change.limits
        let amounts = [
            limits.size.map { "\($0.hard.counted("byte"))" },
            limits.objects.map { "\($0.hard.counted("file"))" },
        ].compactMap(\.self).joined(separator: " and ")
        return DryRunInfo(changes: [
            PendingChange(
                .set, "volume/\(change.volume.name)",
                "\(limits.path) in volume \(change.volume.name) would be limited to \(amounts)")
        ])
    }

    private static func planRemoval(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        plan(ofRemoval: try await removing(call, core))
    }

    private static func plan(ofRemoval change: Change) -> DryRunInfo {
        let (name, path) = (change.volume.name, change.limits.path)
        var changes = [
            PendingChange(.reset, "volume/\(name)", "the quota of volume \(name) would be updated")
        ]
        if change.before != change.limits {
            let text = "the limit on \(path) in volume \(name) would be removed"
            changes.append(.loss(of: "quota/\(name):\(path)", text))
        }
        return DryRunInfo(changes: changes)
    }
}

import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's routes of the limits of directories, which it never finished.
enum LimitRoutes {
    static let all: [FeatureRoute] = [
        API.quotaList.read { call, core in
            let volume = try await QuotaRoutes.enabled(call, core)
            if let path = call.query["path"] {
                return [try await LimitList(volume, core).usage(of: LimitText.path(path))]
            }
            return try await LimitList(volume, core).all()
        },
        API.quotaLimit.change(plan: planLimit) { body, call, core in
            let change = try await limiting(body, call, core)
            try await carryOut(change, core)
        },
        API.quotaRemove.change(plan: planRemoval) { call, core in
            try await carryOut(removing(call, core), core)
        },
    ]

    /// New limits of one directory.
    struct Change {
        var volume: Volume
        var gfid: String
        var before: QuotaLimits?
        var limits: QuotaLimits
    }

    /// The store first: what is interrupted then is finished by the nodes.
    private static func carryOut(_ change: Change, _ core: any VolumeCore) async throws(GD2Error) {
        let (volume, gfid) = (change.volume, change.gfid)
        let feature = QuotaLimits.feature
        try await core.setRecords([gfid: change.limits], feature, of: volume)
        do throws(GD2Error) {
            let wish = LimitCalls.Wish(volume: volume.id, limits: [gfid: change.limits])
            let problems = try await LimitList(volume, core).sendToFirst(LimitCalls.apply, wish)
            if let problem = problems[gfid] {
                throw GD2Error(
                    .unavailable,
                    "the limit of \(change.limits.path) in volume \(volume.name) was not changed: "
                        + problem)
            }
        } catch {
            // Some bricks may have it, or get it yet: the nodes bring all to what the store says.
            // A removal stays one.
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
        let volume = try await QuotaRoutes.enabled(call, core)
        guard body.size != nil || body.objects != nil else {
            throw GD2Error(
                .invalid, "neither size-usage-limit nor object-count-limit says what to limit")
        }
        guard body.objects == nil || volume.options[QuotaOption.objects] == "on" else {
            throw GD2Error(
                .conflict,
                "cannot limit the number of files in volume \(volume.name): inode quota is off; "
                    + "disable and re-enable quota, then set all limits again")
        }
        let path = try LimitText.path(body.path)
        let gfid = try await LimitList(volume, core).gfid(of: path)
        let before = try await LimitList(volume, core).records()[gfid]
        var limits = before ?? QuotaLimits(path: path)
        limits.path = path
        try limits.take(body)
        return Change(volume: volume, gfid: gfid, before: before, limits: limits)
    }

    /// `type=size` or `type=objects` leaves the other.
    private static func removing(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Change {
        let volume = try await QuotaRoutes.enabled(call, core)
        let path = try LimitText.path(call.query["path"] ?? "")
        let list = LimitList(volume, core)
        let records = try await list.records()
        // The directory may be gone, and another in its place.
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
            throw GD2Error(.invalid, "type \"\(type.prefix(50))\" is neither size nor objects")
        }
        return Change(volume: volume, gfid: key, before: before, limits: limits)
    }

    private static func noLimit(_ path: String, _ volume: Volume) -> GD2Error {
        GD2Error(
            .notFound,
            "\(path) in volume \(volume.name) has no such limit: "
                + "glustercli volume quota \(volume.name) list")
    }

    // MARK: Dry runs

    private static func planLimit(
        _ body: QuotaLimitReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let change = try await limiting(body, call, core)
        let limits = change.limits
        let words = [
            limits.size.map { "\($0.hard) bytes" }, limits.objects.map { "\($0.hard) files" },
        ].compactMap(\.self).joined(separator: " and ")
        return DryRunInfo(changes: [
            PendingChange(
                .set, "volume/\(change.volume.name)",
                "\(limits.path) in volume \(change.volume.name) could hold \(words)")
        ])
    }

    private static func planRemoval(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let change = try await removing(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .reset, "volume/\(change.volume.name)",
                "\(change.limits.path) in volume \(change.volume.name) would lose its limit")
        ])
    }
}

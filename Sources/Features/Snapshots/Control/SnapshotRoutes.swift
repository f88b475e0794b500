import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's snapshot routes.
enum SnapshotRoutes {
    static let all =
        SnapshotSettings.routes + [list, create, info, delete] + ActivationRoutes.all
        + [clone, restore]

    private static let list = API.snapshotListAll.read { call, core in
        try await SnapshotCatalog(core: core).all(of: call.query["volume"])
    }

    private static let create = API.snapshotCreate.change(
        location: { "/v1/snapshots/\($0.info.name)" }, plan: planCreation,
        answer: { body, call, core in
            let creation = try await SnapshotCreation(body, core)
            let rotation = try SnapshotRotation(body, of: creation.volume, core)
            try await creation.execute(for: call)
            try await rotation?.deleteOld(after: creation.name, for: call)
            return try await SnapshotCatalog(core: core).info(creation.snapshot, creation.name)
        })

    private static let info = API.snapshotInfo.read { call, core in
        let (name, snapshot) = try await named(call, core)
        return try await SnapshotCatalog(core: core).info(snapshot, name)
    }

    private static let delete = API.snapshotDelete.change(plan: planDeletion) { call, core in
        let (name, snapshot) = try await named(call, core)
        try await SnapshotChange(snapshot, name, core).delete(for: call)
    }

    private static let clone = API.snapshotClone.change(
        location: { "/v1/volumes/\($0.name)" }, plan: planClone,
        answer: { body, call, core in
            let (name, snapshot) = try await named(call, core)
            let clone = try await SnapshotClone(body, of: snapshot, name, core)
            try await clone.execute(for: call)
            return try await core.info(of: core.volume("\(clone.volume.id)"))
        })

    private static let restore = API.snapshotRestore.change(plan: planRestore) { _, call, core in
        let (name, snapshot) = try await named(call, core)
        let restore = try await SnapshotRestoration(snapshot, name, core)
        try await restore.execute(for: call)
        return try await core.info(of: restore.volume)
    }

    static func named(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (VolumeName, Snapshot) {
        let name = try Snapshot.name(call.parameters["snapshot"] ?? "")
        return (name, try await SnapshotCatalog(core: core).snapshot(name))
    }

    // MARK: Dry runs

    private static func planCreation(
        _ body: SnapCreateReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let creation = try await SnapshotCreation(body, core)
        var old =
            try await SnapshotRotation(body, of: creation.volume, core)?
            .old(beside: creation.name) ?? []
        if let other = try await creation.displaced(), !old.contains(where: { $0.0 == other.name })
        {
            old.append((other.name, other.snapshot))
        }
        return DryRunInfo(
            changes: [
                PendingChange(
                    .create, "snapshot/\(creation.name)",
                    "snapshot \(creation.name) of volume \(creation.volume.name) would be taken")
            ] + old.map { deletion(of: $0.0, creation.volume) })
    }

    private static func deletion(of name: VolumeName, _ volume: Volume) -> PendingChange {
        PendingChange.loss(
            of: "snapshot/\(name)",
            "snapshot \(name) of volume \(volume.name) would be deleted")
    }

    private static func planDeletion(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (name, snapshot) = try await named(call, core)
        let volume = try await core.volume("\(snapshot.head.id)")
        return DryRunInfo(changes: [deletion(of: name, volume)])
    }

    private static func planClone(
        _ body: SnapCloneReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (name, snapshot) = try await named(call, core)
        let clone = try await SnapshotClone(body, of: snapshot, name, core)
        try core.requireGrant(for: clone.volume)
        let change = PendingChange(
            .create, "volume/\(clone.volume.name)",
            "volume \(clone.volume.name) would be created from snapshot \(name)")
        return DryRunInfo(changes: [change], notes: clone.notes)
    }

    private static func planRestore(
        _: SnapRestoreReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let (name, snapshot) = try await named(call, core)
        return try await SnapshotRestoration(snapshot, name, core).plan
    }
}

struct SnapshotAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        // A repair is never refused to protect a snapshot.
        guard case .brickRemoval(let removal) = change, removal.kind != .stop,
            try await core.takenNames(Snapshot.feature).values.contains(removal.volume.id)
        else { return [] }
        let places = removal.bricks.map(core.name(of:)).joined(separator: ", ")
        let effect =
            removal.kind == .wholeSets
            ? "cannot be restored after the removal, but can still be cloned"
            : "may become incomplete, because they share storage with the bricks being removed"
        return ["snapshots that include \(places) \(effect)"]
    }
}

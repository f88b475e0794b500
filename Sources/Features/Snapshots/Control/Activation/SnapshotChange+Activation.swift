import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// An active snapshot is served by a hidden, read-only clone, because even read-only bricks write
/// to their disks, and the snapshot itself must not change.
extension SnapshotChange {
    /// Returns the hidden clone, or nil if the snapshot is not active.
    func serving() async throws(GD2Error) -> Volume? {
        do {
            let volume = try await core.volume(snapshot.servingName)
            return volume.head.snapshot?.id == snapshot.id ? volume : nil
        } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    func checkActivation(isForced: Bool) async throws(GD2Error) {
        guard try await serving()?.head.state == .started, !isForced else { return }
        throw GD2Error(
            .conflict,
            "snapshot \(name) is already activated; add --force to start bricks that are offline")
    }

    func checkDeactivation() async throws(GD2Error) {
        guard try await serving() == nil else { return }
        throw GD2Error(
            .conflict, "snapshot \(name) is already deactivated", fields: ["already": "deactivated"]
        )
    }

    func activate(for call: RouteCall) async throws(GD2Error) {
        if try await serving() == nil { try await hiddenClone().execute(for: call) }
        try await core.setStarted(true, core.volume(snapshot.servingName), for: call)
    }

    /// Nodes that are down remove their bricks when they come back online.
    func deactivate(for call: RouteCall) async throws(GD2Error) {
        guard let volume = try await serving() else { return }
        if volume.head.state == .started { try await core.setStarted(false, volume, for: call) }
        let steps = try Step.each(
            .dropClone, volume, SnapshotStep(snapshot: snapshot.id), isAfterCommit: true)
        try await core.release(volume, then: steps, for: call)
    }

    /// Throws if too few copies remain, and otherwise returns the warnings for a dry run.
    func activationNotes() async throws(GD2Error) -> [String] {
        guard try await serving() == nil else { return [] }
        return try await hiddenClone().notes
    }

    private func hiddenClone() async throws(GD2Error) -> SnapshotClone {
        var clone = try await SnapshotClone(
            SnapCloneReq(name: snapshot.servingName), of: snapshot, name, core)
        clone.volume.head.snapshot = ServedSnapshot(
            name: name, id: snapshot.id, origin: snapshot.head.id)
        clone.volume.head.tasks = nil
        clone.volume.options = Self.servingOptions(clone.volume.options)
        for (place, brick) in clone.placed.topology.bricks.enumerated()
        where clone.placed.disks?[brick.index] == nil {
            let path = brick.copyPath(of: clone.volume.id, on: nil)
            do { clone.volume.topology.bricks[place].path = try BrickPath(validating: path) } catch
            {
                throw GD2Error(
                    .invalid, "cannot activate snapshot \(name) with brick path \(path): \(error)")
            }
        }
        return clone
    }

    private static func servingOptions(_ cloned: [String: String]) -> [String: String] {
        let dropped = ["features.uss", "features.bitrot", "features.scrub", "features.barrier"]
        var options = cloned.filter { option in !dropped.contains { option.key.hasPrefix($0) } }
        options["features.read-only"] = "on"
        options["cluster.self-heal-daemon"] = "off"
        options["cluster.disperse-self-heal-daemon"] = "off"
        return options
    }
}

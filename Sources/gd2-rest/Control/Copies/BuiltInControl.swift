import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Heal, rebalance and the removal of bricks. gd2-rest calls the checks directly, so they apply
/// regardless of which features are loaded.
enum BuiltInControl {
    static let parts = [
        ControlPart(
            .selfHeal, routes: HealRoutes.all,
            reconcilers: [FillWatcher().reconciler, DirectoryTimes().reconciler],
            roles: FullHeal.roles),
        ControlPart(
            .rebalance, routes: RebalanceRoutes.all + ShrinkRoutes.all,
            reconcilers: [AddedSets().reconciler]),
    ]

    static let admissions: [any Admission] = [
        CopyAdmission(), SetRemovalAdmission(), RootAdmission(), NewBrickAdmission(),
    ]

    /// Starts moving the brick's files to other sets. Returns true once the brick is empty.
    static func empty(
        _ brick: Brick, of volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Bool {
        try await ShrinkRoutes.empty(brick, of: volume, call, core)
    }

    /// Must run before a volume gets more sets (``RootTime``, ``RootLayout``).
    static func prepareRoot(
        of volume: Volume, on peers: Set<PeerID>, _ core: any VolumeCore
    ) async throws(GD2Error) {
        try await RootTime.repair(in: volume, core)
        guard volume.topology.subvolumes.count == 1 else { return }
        try await RootLayout.set(of: volume, on: peers, core)
    }

    /// Runs once the added sets are online. A periodic task covers the cases that this call misses.
    static func prepareAddedSets(of volume: Volume, _ core: any VolumeCore) async {
        if volume.head.state == .started { _ = await AddedSets.prepare(in: volume, core) }
    }
}

import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Heal, rebalance and the removal of bricks. gd2-rest calls the checks directly, so they apply
/// regardless of which features are loaded.
enum BuiltInControl {
    static let parts = [
        ControlPart(
            .selfHeal, dependents: nil, credentials: nil, routes: HealRoutes.all,
            reconcilers: [FillWatcher().reconciler, DirectoryTimes().reconciler]
                + CounterWatcher().reconcilers,
            roles: FullHeal.roles),
        ControlPart(
            .rebalance, dependents: nil, credentials: nil,
            routes: RebalanceRoutes.all + ShrinkRoutes.all,
            reconcilers: [AddedSets().reconciler, MDSMarks.shared.reconciler]),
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

    /// Must run before a volume gets more sets (``RootTime``, ``RootLayout``, ``MDSMarks``).
    static func prepareDirectories(
        of volume: Volume, on peers: Set<PeerID>, _ core: any VolumeCore
    ) async throws(GD2Error) {
        try await RootTime.repair(in: volume, core)
        guard volume.topology.subvolumes.count == 1 else {
            return try await MDSMarks.shared.prepareIfAvailable(volume, core)
        }
        try await RootLayout.set(of: volume, on: peers, core)
        try await MDSMarks.shared.prepare(volume, core)
    }

    /// A stopped volume has sets without directories after the restore of a snapshot that is older
    /// than those sets. Returns true if it has such sets.
    static func prepareStart(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
        -> Bool
    {
        guard volume.head.state == .stopped, volume.head.snapshot == nil,
            volume.topology.subvolumes.count > 1,
            case let roots = await RootSurvey(of: volume, core).roots.values,
            roots.contains(where: { $0.hasRange == true }),
            roots.contains(where: { $0.hasRange != true })
        else { return false }
        try await MDSMarks.shared.prepareIfAvailable(volume, core)
        return true
    }

    /// Runs once the added sets are online. A periodic task covers the cases that this call misses.
    static func prepareAddedSets(of volume: Volume, _ core: any VolumeCore) async {
        if volume.head.state == .started { _ = await AddedSets.prepare(in: volume, core) }
    }
}

public import Feature
public import GD2Error
public import GlusterModel
import RESTAPI
import StoreSchema

/// Heal, rebalance and the removal of bricks. gd2-rest calls the checks directly, so they apply
/// regardless of which features are loaded.
public enum BuiltIn {
    /// The daemons, routes and node queries, in the form that the programs load.
    public static let parts = [
        Feature(
            name: "self-heal", daemons: [SelfHealDaemon()],
            nodeReconcilers: [HealReconciler().reconciler],
            reconcilers: [FillWatcher().reconciler, DirectoryTimes().reconciler],
            roles: FullHeal.roles,
            handlers: HealQuestion.handlers + CopyQuestion.handlers + DirectoryTimes.handlers,
            mounted: [FileHeal.work],
            routes: HealRoutes.all.needing(.operator),
            examine: HealHealth.examine, measure: HealHealth.measure),
        Feature(
            name: "rebalance", gate: FeatureGate("rebalance", schema: 3),
            daemons: [RebalanceDaemon()], reconcilers: [AddedSets().reconciler],
            handlers: RebalanceQuestion.handlers + [
                RebalanceProgress.handler, TopDirectories.handler,
            ]
                + RootLayout.handlers + [RootTime.handler, RootSurvey.handler] + AddedSets.handlers,
            mounted: [RootLayout.work, RootTime.work, TopDirectories.work],
            routes: RebalanceRoutes.all.needing(.operator) + ShrinkRoutes.all,
            taskEvents: RebalanceEvents.between, taskProgress: RebalanceProgress.measure),
    ]

    public static let admissions: [any Admission] = [
        CopyAdmission(), SetRemovalAdmission(), RootAdmission(), NewBrickAdmission(),
    ]

    /// Starts moving the brick's files to other sets. Returns true once the brick is empty.
    public static func empty(
        _ brick: Brick, of volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Bool {
        try await ShrinkRoutes.empty(brick, of: volume, call, core)
    }

    /// Must run before a volume gets more sets (``RootTime``, ``RootLayout``).
    public static func prepareRoot(
        of volume: Volume, on peers: Set<PeerID>, _ core: any VolumeCore
    ) async throws(GD2Error) {
        try await RootTime.repair(in: volume, core)
        guard volume.topology.subvolumes.count == 1 else { return }
        try await RootLayout.set(of: volume, on: peers, core)
    }

    /// Runs once the added sets are online. A periodic task covers the cases that this call misses.
    public static func prepareAddedSets(of volume: Volume, _ core: any VolumeCore) async {
        if volume.head.state == .started { _ = await AddedSets.prepare(in: volume, core) }
    }
}

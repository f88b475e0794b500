import Feature
import FeatureNode

extension NodePart {
    /// Everything that gd2-brickd loads.
    static let all = builtIn + features

    /// Heal and rebalance.
    private static let builtIn = [
        NodePart(
            handlers: HealHandlers.all + CopyHandlers.all + DirectoryHandlers.all,
            mounted: [FileHealHandler.work, BusyFiles.work],
            reconcilers: [HealReconciler().reconciler, FullHeals().reconciler],
            measure: HealHandlers.measure),
        NodePart(
            handlers: RebalanceHandlers.all + RootHandlers.all + RootMountHandlers.all
                + MDSHandlers.all + [DirectoryScan.handler],
            mounted: RootMountHandlers.work
                + [MDSHandlers.work, DirectoryWalk.work, PlainFiles.work]),
    ]
}

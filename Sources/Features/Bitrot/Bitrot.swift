public import Feature
import GlusterModel
import RESTAPI
public import StoreSchema

extension Feature {
    /// Files whose content changed without a write are found and reported.
    public static let bitrot: Feature = {
        let threads = StubThreads()
        return Feature(
            name: ScrubSchedule.feature, gate: .bitrot, options: BitrotOption.owned,
            daemons: [BitrotDaemon.signer, BitrotDaemon.scrubber],
            nodeReconcilers: [SigningReconciler(threads).reconciler],
            reconcilers: [ScrubSchedule.reconciler], roles: ScrubSchedule.roles,
            handlers: BitrotQuestion.handlers(threads),
            routes: BitrotRoutes.all.needing(.operator), examine: BitrotHealth.examine)
    }()
}

extension FeatureGate {
    /// gd2-brickd and gd2-pmap of older versions start no bitrot daemons and serve them nothing.
    public static let bitrot = FeatureGate("bitrot", schema: 3)
}

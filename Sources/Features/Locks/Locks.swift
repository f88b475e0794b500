public import Feature
import RESTAPI

extension Feature {
    /// Takes locks away from a client that hangs.
    public static let locks = Feature(
        name: "locks", handlers: [ClearLocks.handler], mounted: [ClearLocks.work],
        routes: [ClearLocks.route])
}

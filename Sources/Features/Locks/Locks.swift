public import Feature
import RESTAPI

extension Feature {
    /// Takes locks away from a client that hangs.
    public static let locks = Feature(
        name: "locks", answers: [ClearLocks.answer], mounted: [ClearLocks.work],
        routes: [ClearLocks.route])
}

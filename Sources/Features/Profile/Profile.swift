public import Feature
import RESTAPI

extension Feature {
    /// What bricks have done, how long it took, and for which files.
    public static let profile = Feature(
        name: "profile", handlers: [BrickQuestion.handler],
        // Some of its reads reset counters, or write to the bricks.
        routes: ProfileRoutes.all.needing(.operator, toRead: .operator))
}

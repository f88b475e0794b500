public import Feature
import RESTAPI

extension Feature {
    /// Bricks and daemons write what they are doing into files.
    public static let statedump = Feature(
        name: "statedump", handlers: [StatedumpQuestion.handler, ClientDump.handler],
        routes: [StatedumpRoute.route].needing(.operator))
}

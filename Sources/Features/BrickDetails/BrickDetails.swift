public import Feature

extension Feature {
    /// What bricks say of their memory, clients and calls.
    public static let brickDetails = Feature(
        name: "brick-details",
        handlers: [
            DetailQuestion.handler, DaemonQuestion.handler, TrashDirectoryAdmission.handler,
        ],
        routes: [DetailRoute.route, DaemonRoute.route], admission: TrashDirectoryAdmission())
}

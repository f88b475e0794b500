public import Feature

extension Feature {
    /// What bricks say of their memory, clients and calls.
    public static let brickDetails = Feature(
        name: "brick-details",
        answers: [DetailQuestion.answer, DaemonQuestion.answer, TrashDirectoryAdmission.answer],
        routes: [DetailRoute.route, DaemonRoute.route], admission: TrashDirectoryAdmission())
}

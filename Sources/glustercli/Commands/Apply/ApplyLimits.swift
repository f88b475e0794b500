enum ApplyLimits {
    static let secretBytes = 64 << 10
    /// Each volume's quota limits take one request.
    static let readsAtOnce = 8
    /// gd2-rest accepts no more nodes for a gateway.
    static let gatewayNodes = 8
    static let problemsShown = 20
    static let repairAfterSeconds = 1_800

    static let retryPause = Duration.milliseconds(500)
    /// How long to retry while an object is locked or a program is unavailable.
    static let busyTime = Duration.seconds(60)
    /// How long to retry after any other conflict, which a request of an interrupted run can cause.
    static let conflictTime = Duration.seconds(5)

    static let sshTime = Duration.seconds(60)
    static let sshOutputBytes = 64 << 10
}

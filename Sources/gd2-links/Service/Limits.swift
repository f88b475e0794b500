enum Limits {
    /// The length of a round of probes.
    static let round = Duration.milliseconds(250)
    /// A node is probed in every round once its last response is this old: about once a second.
    static let probeAfter = Duration.milliseconds(900)
    static let unreachableAfter = Duration.milliseconds(1_500)
    /// A connection is closed when it qualifies in this many consecutive rounds. They must span
    /// more than `unreachableAfter`: when this host loses its own network, all nodes become
    /// unreachable within that time.
    static let roundsToClose = 8
    static let probeLifetime = Duration.seconds(2)

    static let surveyPeriod = Duration.seconds(5)
    /// A layout that is older is fetched again when the process's nodes change or fail.
    static let layoutAge = Duration.seconds(5)
    static let layoutRetry = Duration.seconds(30)
    static let fetchTimeoutMs: Int32 = 1_000
    static let serversPerFetch = 3
    static let volfileBytes = 16 << 20
    static let addressesPerHost = 16
    static let sockets = 1 << 20
}

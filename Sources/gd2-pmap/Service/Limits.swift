import NIOCore

/// Limits and timeouts of gd2-pmap.
enum Limits {
    /// The maximum number of requested brick names queued for gd2-brickd.
    static let bricksMissed = 256
    /// The maximum number of bricks that are remembered as having run.
    static let bricksRemembered = 4_096
    /// The maximum number of connections waiting for protocol detection or to be served.
    static let connectionsWaiting = 4_096
    static let acceptsAtOnce = 256
    /// How long accepting is paused when there is no free descriptor.
    static let acceptPause: Duration = .milliseconds(500)
    /// How long accepted connections are still served at shutdown.
    static let drainTime: Duration = .milliseconds(400)
    static let handoverThreads = 4
    /// A TLS client that does not read its last response is disconnected after this time.
    static let tlsClose: TimeAmount = .seconds(5)
    /// The minimum interval between log messages for the same client and reason, and how many such
    /// pairs are tracked.
    static let refusalLogEvery: Duration = .seconds(600)
    static let refusalsKept = 1_000
    /// While gd2-brickd is unreachable, PORTBYBRICK waits this long for its table or for a sign-in,
    /// which bricks repeat within 3 s. A client that gets no port would only retry after 3 s.
    static let portWait: Duration = .seconds(5)
    /// How often gd2-brickd is reminded that a client is waiting for a brick.
    static let hurryEvery: Duration = .seconds(1)
    /// The timeout for reporting the end of a daemon's task to gd2-brickd.
    static let taskEndWait: Duration = .seconds(5)
    /// The buffer size for a sock_diag response from the kernel.
    static let diagnosisBytes = 8_192
    /// The maximum number of rendered volfiles in the cache.
    static let volfilesCached = 10_000
    /// The maximum number of volfile subscriptions per connection. A multiplexed process has many.
    static let idsPerConnection = 4_000
    /// The maximum number of backup volfile servers sent to a client.
    static let serversNamed = 16
    /// The timeout for other nodes to confirm a volume's topology.
    static let confirmation: Duration = .milliseconds(800)
    /// A GETSPEC waits this long for a confirmation, or for the store.
    static let topologyWait: Duration = .seconds(3)
    /// A GETSPEC for an unknown volume waits this long for the store.
    static let unknownWait: Duration = .seconds(1)
    /// How long after a boot clients wait for services to start. systemd's mount timeout is 90 s.
    static let bootWait: Duration = .seconds(80)
    /// The polling interval of a waiting GETSPEC.
    static let topologyCheckEvery: Duration = .milliseconds(100)
    /// The maximum number of waiting GETSPEC calls. Further calls are rejected immediately.
    static let topologyWaitersMax = 2_000
    /// The maximum number of CLI queries in progress. Further queries fail immediately.
    static let queriesPendingMax = 256
    /// How long CLI queries share what they read from the store and other nodes.
    static let lookupsKept: Duration = .seconds(2)
    /// The polling interval of a CLI query that waits for another query's lookup.
    static let lookupPoll: Duration = .milliseconds(50)
    /// How many times one GETSPEC renders a volfile that keeps changing.
    static let rendersPerRequest = 10
    /// How long gd2-pmap waits for a process to fetch its volfile again, and how often it checks.
    static let refetchWait = Duration.seconds(1)
    static let refetchPoll = Duration.milliseconds(5)
}

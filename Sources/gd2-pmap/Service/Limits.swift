import NIOCore

/// Bounds of gd2-pmap.
enum Limits {
    /// Names of bricks that clients wait for, until gd2-brickd is told.
    static let bricksMissed = 256
    /// Connections that have not said what they speak, or wait to be served.
    static let connectionsWaiting = 4_096
    static let acceptsAtOnce = 256
    /// Without a free descriptor nothing is accepted for this long.
    static let acceptPause: Duration = .milliseconds(500)
    /// Who was let in before a stop is answered within this time.
    static let drainTime: Duration = .milliseconds(400)
    static let handoverThreads = 4
    /// Who does not read the last answer over TLS is cut off after this time.
    static let tlsClose: TimeAmount = .seconds(5)
    /// The same client and reason are logged once in this time, of so many clients.
    static let refusalSaidEvery: Duration = .seconds(600)
    static let refusalsKept = 1_000
    /// While gd2-brickd is away, PORTBYBRICK waits this long for its table or for a sign-in, which
    /// bricks repeat within 3 s: a client that is told "no" comes back after 3 s only.
    static let portWait: Duration = .seconds(5)
    /// How often gd2-brickd is told that a client still waits for a brick.
    static let hurryEvery: Duration = .seconds(1)
    /// For gd2-brickd to take the end of a daemon's task.
    static let taskEndWait: Duration = .seconds(5)
    /// One answer of the kernel on a socket.
    static let diagnosisBytes = 8_192
    /// Different volfiles kept rendered.
    static let volfilesCached = 10_000
    /// Volfile ids that one connection is told changes of; a multiplexed brick asks for many.
    static let idsPerConnection = 4_000
    /// Other servers that a client is told of.
    static let serversNamed = 16
    /// Peers are given this long to confirm a volume's topology.
    static let confirmation: Duration = .milliseconds(800)
    /// A GETSPEC waits this long for a confirmation, or for the store.
    static let topologyWait: Duration = .seconds(3)
    /// One for a volume that is not known waits this long for the store.
    static let unknownWait: Duration = .seconds(1)
    /// How long after the host's start clients wait for what is starting; systemd gives a mount
    /// 90 s.
    static let bootWait: Duration = .seconds(80)
    /// It looks this often.
    static let topologyLookEvery: Duration = .milliseconds(100)
    /// GETSPEC calls that wait so; more of them are refused at once.
    static let topologyWaitersMax = 2_000
    /// Times that one GETSPEC looks for a text that did not change meanwhile.
    static let rendersPerRequest = 10
    /// How long gd2-pmap waits for a process to fetch its volfile again, and how often it checks.
    static let refetchWait = Duration.seconds(1)
    static let refetchPoll = Duration.milliseconds(5)
}

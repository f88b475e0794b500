/// Timeouts, intervals and size limits of gd2-store.
enum Limits {
    /// etcd is on loopback, so attempts are cheap, and changes wait for the connection.
    static let reconnectMinMs = 50
    static let reconnectMaxMs = 100
    /// The first delay between connection attempts to a node of a small cluster, and its growth.
    static let nodeReconnectMinMs = 10
    static let nodeReconnectGrowth = 1.1
    /// The delay between connection attempts in a crowded cluster.
    static let crowdedReconnect = Duration.seconds(1)...Duration.seconds(3)
    /// A connection to another node is closed if its handshake takes this long.
    static let dialHandshake = Duration.seconds(30)
    /// A large cluster stops dialing an offline node that has not been called for this long.
    static let offlineDialing = Duration.seconds(10)
    /// The limit on a member's search for the store in a crowded cluster.
    static let memberSearch = Duration.seconds(8)
    /// The limit after a watch or a voter's host has failed. With ``hostTimeout``, it is below the
    /// time after which other nodes count a disconnected node as dead.
    static let urgentSearch = Duration.seconds(4)
    /// A watch message shows for this long that a voter is working.
    static let fedFor = Duration.seconds(5)
    /// Reads or check-ins in one etcd call.
    static let batchMax = 100
    static let relayedRequestsMax = 1_024
    /// A voter is overloaded after this many consecutive reads with this latency, and until as many
    /// were faster.
    static let overloadSamples = 3
    static let overloadLatency = Duration.milliseconds(500)
    /// Replaces ``aliveTTLSeconds`` on an overloaded voter.
    static let overloadedTTLSeconds: Int64 = 60
    /// The interval at which a voter lets nodes reload the store, the same under overload, and how
    /// long a node's other programs may follow without waiting.
    static let reloadEvery = Duration.milliseconds(200)
    static let busyReloadEvery = Duration.seconds(2)
    static let reloadTurn = Duration.seconds(10)
    /// A node that repeats a refused watch within this time has not caught up meanwhile.
    static let reloadRetry = Duration.seconds(30)
    /// Interval between TCP keepalive probes on an idle route through a voter.
    static let hostProbeSeconds = 1
    /// A voter's host counts as unreachable after this time, which covers two probes.
    static let hostTimeout = Duration.milliseconds(2_500)
    /// In a large cluster, a connection is closed if its host acknowledges nothing for this long.
    static let hostClose = Duration.seconds(10)
    static let hostEventsMax = 64
    /// After an election is detected, the calls from before it have this long to finish.
    static let electionGrace = Duration.milliseconds(400)
    /// Timeout for one etcd call. Callers use a longer timeout.
    static let etcdCallMs = 4_000
    /// Interval between checks of etcd's size and health.
    static let healthEverySeconds = 10
    /// The same interval while etcd is unreachable.
    static let healthRetrySeconds = 1
    /// Quota usage, in percent, at which an alarm is raised.
    static let sizeAlarmPercent: UInt64 = 80
    /// Quota usage, in percent, below which a full store accepts changes again.
    static let reclaimBelowPercent: UInt64 = 70
    /// Interval between attempts to reclaim space.
    static let reclaimEvery: Duration = .seconds(300)
    static let revisionsPerCompaction: Int64 = 2_000
    static let revisionsKeptWhenFull: Int64 = 10
    /// Timeout for compacting or defragmenting a full store.
    static let reclaim: Duration = .seconds(60)
    /// The lease behind `alive/<peer>`.
    static let aliveTTLSeconds: Int64 = 10
    /// The lease of a voter for the nodes that check in with it. If the voter is lost, they have
    /// this long to find another.
    static let heldTTLSeconds: Int64 = 20
    static let heldLeaseWait = Duration.milliseconds(250)
    static let retryMs = 100
    /// How many distinct errors are logged during an etcd outage, and how long etcd must be
    /// reachable before they are logged again.
    static let failuresLogged = 8
    static let reachedFor: Duration = .seconds(5)
    /// Interval between certificate checks. Certificates are renewed 30 days before they expire,
    /// but a clock correction after boot can expire them immediately.
    static let certificateCheckSeconds = 60.0
    /// How soon a certificate check follows a change of the clock.
    static let clockCheckEvery = Duration.seconds(5)
    /// If a member's data is missing for this long while the other members serve the store, the
    /// member is replaced. The delay gives an operator time to mount a disk.
    static let dataGone = Duration.seconds(30)
    /// A member is also replaced after this many starts without a response.
    static let failedStartsMax = 15
    /// etcd preallocates two log segments of 64 MB (wal/wal.go, `SegmentSizeBytes`).
    static let newMemberBytes: UInt64 = 256 << 20
    /// How many times to poll for etcd's exit after SIGTERM. SIGKILL follows halfway through.
    static let etcdEndPolls = 2_000
    static let etcdEndPollMs = 5
    /// A restarted etcd is expected to respond within this time.
    static let etcdStart: Duration = .seconds(15)
    /// Attempts to commit a join that conflicts with other joins or changes.
    static let joinTries = 20
    /// Timeout for one probe of another node.
    static let probe = Duration.seconds(1)
    /// A node that has never responded counts as unreachable after this time.
    static let neverSeen = Duration.seconds(3)
    static let probeEvery = Duration.seconds(1)
    /// Heartbeats are sent at each full second, and checked this much later.
    static let probeOffset = Duration.milliseconds(250)
    /// A heartbeat older than this does not prove liveness.
    static let heartbeatLate = Duration.milliseconds(1_100)
    /// A clock that has moved by this much is measured again.
    static let heartbeatDrift = Duration.milliseconds(250)
    static let heartbeatsPerStream = 300
    /// Timeout for the search for another machine with this node's peer ID.
    static let conflictSearch = Duration.seconds(2)
    /// Timeout for probing a node whose last probe timed out.
    static let patientProbe = Duration.seconds(5)
    /// A voter with a live lease counts as unreachable if no probe has succeeded for this long.
    static let busyVoter = Duration.seconds(150)
    /// After a peer status request, the voters are probed every second for this long.
    static let watchedFor = Duration.seconds(10)
    /// A connection to another node is closed after being idle for this long.
    static let nodeIdle = Duration.seconds(120)
    /// A node that has just written gets changes at once for this long.
    static let feedHurriedFor = Duration.seconds(2)
    /// Batches last this many times longer while a voter's reads take this long, or while this many
    /// nodes have connected within this time.
    static let feedSlowdown = 4
    static let busyLatency = Duration.milliseconds(200)
    static let feedArrivals = 4
    static let feedArrivalsWithin = Duration.seconds(2)
    /// A feed message ends with the first revision that exceeds this size.
    static let feedBytes = 64 << 10
    /// A node that is this many revisions behind gets merged updates, each of which replaces about
    /// this many bytes of changes.
    static let mergedFrom = 100
    static let mergedBytes = 2 << 20
    /// The number of recent messages, and of merges, that a voter keeps for other nodes.
    static let messagesKept = 8
    /// How often a voter that has just reconnected checks whether it can serve a waiting watch.
    static let feedStartChecks = 12
    /// Clock skew above this is reported.
    static let clockSkewMax = Duration.seconds(1)
    /// Interval between checks of the members and of a CA rotation, and the same interval while
    /// nothing changes.
    static let reconcileEvery = Duration.seconds(1)
    static let calmPause = Duration.seconds(30)
    /// Interval between checks of an idle local etcd. The checks detect a new leader.
    static let quietOwnCheck = Duration.seconds(5)
    /// Timeout for one membership change.
    static let memberChange = Duration.seconds(10)
    /// Maximum number of nodes whose CA keys are recorded in one pass.
    static let holdersNoted = 20
    /// Nodes that get a new certificate spread their restarts over this window.
    static let renewalSpreadMs: Int64 = 2_000
    /// Timeout for a status check of the local etcd.
    static let upstreamProbeTime = Duration.seconds(1)
    /// Time for running calls to finish before the local etcd is restarted.
    static let lastAnswers = Duration.milliseconds(300)
    /// How often a member that routes through other nodes checks whether its local etcd is back.
    static let ownEtcdEvery = Duration.seconds(2)
    /// How much recent history a node buffers for watchers that fall behind. A slower watcher gets
    /// a dedicated watch until it catches up.
    static let watchRevisions = 10_000
    static let watchBytes = 8 << 20
    /// The size of that buffer once it feeds other nodes.
    static let feedWindowBytes = 32 << 20
    /// How long a caller waits for a revision before an event is generated to show that the
    /// revision has passed.
    static let watchNudgeAfter = Duration.milliseconds(300)
    /// Retry delay for a watch that fails twice without a response, and how many times it doubles.
    static let watchAgain = Duration.milliseconds(100)
    static let watchDoublings = 8
    /// Maximum number of external etcd endpoints, and how often each is checked.
    static let endpointsMax = 16
    static let endpointCheckEvery = Duration.seconds(1)
    /// Timeout for an interactive request to another node, including the connection.
    static let nodeCall = Duration.seconds(10)
    /// How long a joining node waits for its local etcd, and how often it polls.
    static let ownStoreStart = Duration.seconds(5)
    static let ownStoreCheckEvery = Duration.milliseconds(100)
    /// Timeout for another node's status report. The read that needs it must finish in a second.
    static let nodeReport = Duration.milliseconds(600)
    /// The same on a busy host.
    static let patientReport = Duration.seconds(4)
    /// The number of concurrent report requests, and the time after which no more are started.
    static let reportsAtOnce = 64
    static let reportsStartFor = Duration.seconds(6)
    /// A local program that has not watched the store for this long is stopped or hung.
    static let programAway = Duration.seconds(10)
    /// Limits on port 24008: the time for the TLS handshake and the first data, the number of
    /// pending handshakes, and the total connections (well below the unit's 8,192 descriptors).
    static let handshake = Duration.seconds(10)
    static let handshakesMax = 256
    static let nodeConnectionsMax = 4_096
    static let nodeStreamsMax = 1_000
    /// Connections accepted in one pass of the event loop. A pass is slow on a busy voter.
    static let acceptsAtOnce: UInt = 16
    /// Minimum interval between log messages about refused connections.
    static let refusalLogEvery = Duration.seconds(60)
    /// Size of the cache of keys with verified certificates.
    static let verifiedKeysMax = 4_096
    /// Maximum number of ports on other nodes that one request may probe.
    static let portsTried = 512
    /// Longer than the timeout of the sender's own request.
    static let senderWait = Duration.milliseconds(7_500)
    static let portTrialMs: Int64 = 700
    /// Maximum number of join tokens, and their maximum lifetime.
    static let tokensMax = 1_000
    static let tokenSecondsMax: UInt32 = 30 * 86_400
    static let pairSecondsMax: UInt32 = 86_400
    static let tokenUsesMax: UInt32 = 1_000
    /// A probe token has at least 128 bits if it is random and hexadecimal.
    static let probeTokenLengthMin = 32
    static let probeTokenDistinctMin = 8
    static let probeTokenBytesMax = 4_096
    /// How long adding a node is retried while that node is busy, and the delay between attempts.
    static let addWhileBusy = Duration.seconds(20)
    static let addRetryMs = 100...700
    /// For this long after a node was last seen, it or its etcd may only be slow, so a change that
    /// needs it is not rejected yet.
    static let doubt = Duration.seconds(5)
    /// How long a removal waits for the node to leave the etcd membership.
    static let removal = Duration.seconds(50)
    /// Timeout for writing a snapshot to disk.
    static let snapshot = Duration.seconds(50)
    /// Snapshots that a member keeps.
    static let snapshotsKept = 12
    /// How long an operation that needs the local etcd waits for it to restart.
    static let etcdBack = Duration.seconds(10)
    static let etcdBackPoll = Duration.milliseconds(100)
    /// Delay between the last response and exit, so that the response is delivered.
    static let gracefulExit = Duration.milliseconds(300)
    /// During that delay, the interval between checks for an earlier exit.
    static let exitPoll = Duration.milliseconds(2)
    static let snapshotCheckEvery = Duration.seconds(60)
    static let snapshotFirstCheck = Duration.seconds(5)
    /// Timeout and output limit for restoring a snapshot with etcdctl.
    static let restore = Duration.seconds(30)
    static let restoreOutputBytes = 64 << 10
    /// Maximum number of distinct GlusterFS events with the same name within the window.
    static let daemonEventsOfAKind = 10
    static let daemonEventWindow: Duration = .seconds(3_600)
    static let daemonEventsWaiting = 256
    static let daemonEventRetry: Duration = .seconds(5)
    /// How often gd2-store checks whether glustereventsd has released its port.
    static let daemonEventPortRetry: Duration = .seconds(60)
    /// Older events are not relayed, so that a restart or an outage does not repeat history.
    static let relayedEventAgeMs: Int64 = 120_000
}

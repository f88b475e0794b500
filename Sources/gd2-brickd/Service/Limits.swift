/// Bounds of gd2-brickd.
enum Limits {
    /// The time allowed for listing the root of a brick.
    static let directorySeconds: Int64 = 2
    static let tickMs = 100
    /// How often the processes are looked at while nothing is to be expected of them.
    static let lookEvery = Duration.seconds(5)
    /// When a brick that has not signed in is asked, and how long for an answer.
    static let signInMissedAfter = Duration.seconds(1)
    static let probeSeconds = 1
    static let probeAnswerBytes = 64 << 10
    /// A process that has run for this long and listens is taken for one that serves.
    static let settledAfter = Duration.seconds(5)
    /// In this time after the start of gd2-brickd a process may still appear that the run before
    /// asked for.
    static let strangersAppear = Duration.seconds(60)
    /// How long gd2-store is waited for before the first bricks are started, and how often it is
    /// asked.
    static let permitWait = Duration.seconds(3)
    static let permitRetry = Duration.milliseconds(200)
    /// Turns of `tickMs` that a step waits for a brick process to end.
    static let endPolls = 100
    /// Turns of `tickMs` that a question waits for a change of the cluster's options.
    static let optionPolls = 20
    /// How long a brick that was removed is served for clients that follow. Less than a step waits.
    static let removedBrick = Duration.seconds(5)
    /// Reports within this time go into one write.
    static let reportPauseMs = 5
    static let reportRetryMs = 300
    /// What is on its way to something else is reported when it stays so long.
    static let reportPassing = Duration.milliseconds(150)
    /// How long a step waits until this node has seen the volumes and transactions before it.
    static let viewWait = Duration.seconds(5)
    /// So long the view may lack a journal before it is asked for.
    static let journalWait = Duration.milliseconds(300)
    /// Bytes of the file of finished tasks.
    static let tasksBytes = 8 << 20
    /// Bytes of the file of fencing tokens.
    static let fencesBytes = 8 << 20
    /// Lines of that file before it is written anew.
    static let fenceLines = 1_000
    /// Events of one report, so that their write stays below etcd's limit of 1.5 MiB.
    static let eventsAtOnce = 200
    /// Reports in one Txn, each with its events.
    static let reportsAtOnce = 64
    /// What could not be cleaned up for a transaction of the past is tried again after this.
    static let cleanupRetry = Duration.seconds(5)
    /// Turns of `tickMs` that a new brick waits for the end of the one that it replaces.
    static let oldBrickPolls = 600
    /// How long the announcement of an empty brick may take; it ends itself before that.
    static let announcement = Duration.seconds(50)
    static let announcementSeconds = 45
    /// Turns of `mountPollUs` until the volume is mounted, its bricks with data are connected, and
    /// the client has ended.
    static let mountPollUs: UInt32 = 50_000
    static let mountPolls = 600
    static let sourcePolls = 60
    static let clientEndPolls = 60
    /// How long the first bricks after a boot wait for a view of the store that is current: their
    /// volume may have others by now.
    static let viewAtBoot = Duration.seconds(5)
    /// Folders that wait to be removed.
    static let removalsWaiting = 10_000
    /// The period and the deadline of gd2-brickd's own background tasks.
    static let upkeepEvery = Duration.seconds(30)
    static let taskDeadline = Duration.seconds(60)
    /// How long gd2-rest has to list its tasks. The doctor waits less than a second for a node.
    static let tasksWait = Duration.seconds(5)
    static let stuckTasksWait = Duration.milliseconds(500)
    static let firewallPause = Duration.milliseconds(200)
    /// Seconds before its end that a certificate is renewed.
    static let certificateLeft: Double = 60 * day
    static let day: Double = 86_400
    /// How long a daemon of GlusterFS may take for an answer, and how long that may be.
    static let daemonSeconds = 10
    static let daemonAnswerBytes = 16 << 20
    /// Calls that one of its sockets gets at once.
    static let callsAtOnce = 64
    /// How long a client program is waited for: less than gd2-rest waits for a node's answer.
    static let clientRun = Duration.seconds(8)
    /// Keys that one message names.
    static let keysNamed = 5
    /// Arguments of a feature's question, and the answer, as JSON.
    static let questionBytes = 64 << 10
    static let answerBytes = 4 << 20
    /// Between two measurements of all bricks, and how long one waits for a disk.
    static let measurePause: Duration = .seconds(10)
    static let measureWait: Duration = .seconds(2)
    /// How long a brick of a shared process waits for its volfile, and the first one for the
    /// process.
    static let volfileWait = Duration.seconds(2)
    static let sharedStart = Duration.seconds(120)
    /// A shared process that does not answer for this long when a brick has to go is ended.
    static let sharedHang = Duration.seconds(60)
    /// For a brick to close its files, and between SIGTERM and SIGKILL. Less than a step waits.
    static let sharedClose = Duration.seconds(8)
    static let sharedPoll = Duration.milliseconds(20)
    /// How often the servers are counted where their quorum is enforced, and how long bricks run on
    /// without it: glusterd's `ping-timeout`.
    static let quorumEvery = Duration.seconds(2)
    static let quorumGrace = Duration.seconds(30)
    /// `peersProbedByAll` of gd2-store: in a larger cluster a node only knows of the voters.
    static let serversCounted = 9
    /// How long features may delay a change of a volume.
    static let observerWait = Duration.seconds(5)
    /// A brick keeps 256 folders open (posix_init in GlusterFS's posix-common.c), and needs more
    /// for its clients.
    static let filesOfABrick = 400
    /// How long an uncommitted attach protects bricks in the trash from being purged.
    static let claimSeconds: Int64 = 300
    /// How long a process has to log that a volfile is unchanged, how often the log is read, and
    /// how many fetches without that line mean that the volfile was rejected.
    static let confirmationWait = Duration.milliseconds(250)
    static let confirmationPoll = Duration.milliseconds(10)
    static let confirmationTries = 4
    /// The doctor reports a process that has not fetched its volfile for this long.
    static let unconfirmedGrace = Duration.seconds(30)
    static let probesAtOnce = 4
    static let logTailBytes = 1 << 20
}

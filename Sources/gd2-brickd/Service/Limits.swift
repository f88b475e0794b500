/// Limits and timeouts of gd2-brickd.
enum Limits {
    /// How long a mount's new graph may take to come up. A replica set waits 10 s for a missing
    /// brick (afr-common.c, `__afr_launch_notify_timer`).
    static let graphConnectTime = Duration.seconds(12)
    /// The time limit for sending one request to every mount on the node.
    static let mountWakeTime = Duration.seconds(10)
    /// The time allowed for listing the root of a brick.
    static let directorySeconds: Int64 = 2
    /// The limits for closing a brick's last changelog. The size is about two million changes.
    static let changelogSeconds: Int64 = 10
    static let changelogBytes = 256 << 20
    /// A call to a hung disk keeps its thread. With the default of one thread for each core, a few
    /// such calls would block all calls to the other disks.
    static let diskThreads = 64
    static let tickMs = 100
    /// The polling interval for processes while no state change is expected.
    static let checkEvery = Duration.seconds(5)
    /// The delay before a brick that has not signed in is probed, and the timeout of the probe.
    static let signInMissedAfter = Duration.seconds(1)
    static let probeSeconds = 1
    static let probeAnswerBytes = 64 << 10
    /// A process that has run for this time and is listening counts as online.
    static let settledAfter = Duration.seconds(5)
    /// For this time after gd2-brickd starts, processes launched by its previous run may still
    /// appear.
    static let strangersAppear = Duration.seconds(60)
    /// How long to wait for gd2-store before starting the first bricks, and the retry interval.
    static let permitWait = Duration.seconds(3)
    static let permitRetry = Duration.milliseconds(200)
    /// How many ticks (`tickMs`) a step waits for a brick process to exit.
    static let endPolls = 100
    /// How many ticks (`tickMs`) a query waits for a change to the cluster options.
    static let optionPolls = 20
    /// How long a removed brick keeps running while clients switch to the new topology. Must be
    /// less than a step's timeout.
    static let removedBrick = Duration.seconds(5)
    /// Reports within this interval are batched into one write.
    static let reportPauseMs = 5
    static let reportRetryMs = 300
    /// A transitional state is reported only if it lasts this long.
    static let reportPassing = Duration.milliseconds(150)
    /// How long a step waits for this node's mirror to include earlier volumes and transactions.
    static let viewWait = Duration.seconds(5)
    /// How long to wait for a journal to appear in the mirror before requesting it.
    static let journalWait = Duration.milliseconds(300)
    /// The maximum size of the file of finished tasks.
    static let tasksBytes = 8 << 20
    /// The maximum size of the file of fencing tokens.
    static let fencesBytes = 8 << 20
    /// The number of lines at which that file is compacted.
    static let fenceLines = 1_000
    /// The maximum number of events per report, to stay below etcd's request limit of 1.5 MiB.
    static let eventsAtOnce = 200
    /// The maximum number of reports per Txn, each with its events.
    static let reportsAtOnce = 64
    /// The retry interval for the failed cleanup of an earlier transaction.
    static let cleanupRetry = Duration.seconds(5)
    /// How many ticks (`tickMs`) a new brick waits for the brick that it replaces to stop.
    static let oldBrickPolls = 600
    /// The timeout for announcing an empty brick. The helper process has its own, shorter one.
    static let announcement = Duration.seconds(50)
    static let announcementSeconds = 45
    /// The polling interval, and the number of polls for the volume to mount, for its source bricks
    /// to connect, and for the client to exit.
    static let mountPollUs: UInt32 = 50_000
    static let mountPolls = 600
    static let sourcePolls = 60
    static let clientEndPolls = 60
    /// How long the first bricks after a boot wait for the mirror to catch up, because they may
    /// have been replaced in the meantime.
    static let viewAtBoot = Duration.seconds(5)
    /// The maximum number of directories queued for removal.
    static let removalsWaiting = 10_000
    /// The period and the deadline of gd2-brickd's own background tasks.
    static let maintenanceEvery = Duration.seconds(30)
    static let taskDeadline = Duration.seconds(60)
    /// The timeout for gd2-rest to list its tasks. The doctor waits less than a second for a node.
    static let tasksWait = Duration.seconds(5)
    static let stuckTasksWait = Duration.milliseconds(500)
    static let firewallPause = Duration.milliseconds(200)
    /// A certificate is renewed this many seconds before it expires.
    static let certificateLeft: Double = 60 * day
    static let day: Double = 86_400
    /// The timeout and the maximum size of a response from a GlusterFS daemon.
    static let daemonSeconds = 10
    static let daemonAnswerBytes = 16 << 20
    /// The maximum number of concurrent calls on a daemon's socket.
    static let callsAtOnce = 64
    /// How long to wait for a client program. Must be less than gd2-rest's timeout for a node.
    static let clientRun = Duration.seconds(8)
    /// The maximum number of keys listed in one message.
    static let keysNamed = 5
    /// The maximum JSON size of a feature query's arguments and of its response.
    static let callBytes = 64 << 10
    static let answerBytes = 4 << 20
    /// The interval between measurements of all bricks, and the timeout for each disk.
    static let measurePause: Duration = .seconds(10)
    static let measureWait: Duration = .seconds(2)
    /// How long a multiplexed brick waits for its volfile, and how long the first brick waits for
    /// the process to start.
    static let volfileWait = Duration.seconds(2)
    static let sharedStart = Duration.seconds(120)
    /// A shared process is terminated if it does not respond to a detach within this time.
    static let sharedHang = Duration.seconds(60)
    /// The time for a brick to close its files, and between SIGTERM and SIGKILL. Must be less than
    /// a step's timeout.
    static let sharedClose = Duration.seconds(8)
    static let sharedPoll = Duration.milliseconds(20)
    /// How often server quorum is checked when it is enforced, and how long bricks keep running
    /// without it (glusterd's `ping-timeout`).
    static let quorumEvery = Duration.seconds(2)
    static let quorumGrace = Duration.seconds(30)
    /// How long features may delay a change to a volume.
    static let observerWait = Duration.seconds(5)
    /// A brick keeps 256 directories open (posix_init in GlusterFS's posix-common.c), and needs
    /// more file descriptors for its clients.
    static let filesOfABrick = 400
    /// How long an uncommitted attach protects bricks in the trash from being purged.
    static let claimSeconds: Int64 = 300
    /// How long to wait for a process to log that a volfile is unchanged, how often the log is
    /// read, and how many fetches without that line mean that the volfile was rejected.
    static let confirmationWait = Duration.milliseconds(250)
    static let confirmationPoll = Duration.milliseconds(10)
    static let confirmationTries = 4
    /// The doctor reports a process that has not fetched its volfile for this long.
    static let unconfirmedGrace = Duration.seconds(30)
    static let probesAtOnce = 4
    static let logTailBytes = 1 << 20
}

import NIOCore

/// Limits on reading the heal state from a node's bricks.
enum HealLimits {
    static let diskWait = TimeAmount.seconds(2)
    /// After this time, a brick returns the files read so far. Must be less than ``diskWait``.
    static let notesTime = Duration.milliseconds(1_500)
    /// The time limit for reading the indices of a node's bricks. gd2-rest's timeout is longer.
    static let examination = Duration.seconds(7)
    static let examinationWait = TimeAmount.seconds(8)
    /// The number of groups of files whose versions are compared in a dispersed set.
    static let versionBuckets = 64
    /// The size of a page of paths. As a call's argument, it must fit into 64 KiB after encoding.
    static let namePageBytes = 16 << 10
    /// A path counts as at least this long, because each one can cost a disk access.
    static let nameBytesMin = 80
    /// The maximum number of directories per set whose timestamps are compared in one run.
    static let directoriesAtOnce = 16
    /// glfsheal is killed if its report takes longer. gd2-rest's timeout is longer.
    static let reportTime = Duration.seconds(8)
    /// The deadline of a glfsheal that checks recent writes for ``SharedChecks``.
    static let checkTime = Duration.seconds(300)
    /// The longest pause between two requests that share a check. `glustercli wait` pauses for 1 s.
    static let checkPause = Duration.seconds(5)
    /// A response is limited to 4 MiB, and escaping can lengthen names.
    static let reportBytes = 1 << 20
    static let reportsAtOnce = 4
    /// How long an unfinished full heal is remembered for a brick that is not in the store.
    static let unknownMarkSeconds = 30 * 86_400
    static let readingPolls = 20
    static let readingPoll = Duration.milliseconds(25)
    /// After this time without a write, an index entry for a dispersed file means a pending heal.
    static let settlingSeconds = 60
    /// A dispersed write is committed when its eager lock is released, by default after 1 s.
    static let changingSeconds = 5
    /// How long clients take to find a brick that has returned. They retry every 3 s, and the
    /// kernel repeats an unanswered connection request after up to 8 s within gd2's TCP timeout.
    static let reconnection = Duration.seconds(15)
    /// The longest time by which ``BusyFiles`` delay a replica's start.
    static let busyFilesMs = 5_000
    /// How many are examined. Each takes one of the 255 threads of libdispatch's serial queues.
    static let busyFilesMax = 240
    static let busyFilesPollUs: UInt32 = 100_000
    /// After a timeout in gd2-brickd's first minute, replicas start without that delay for this
    /// time. When a whole cluster boots, every brick would otherwise wait for the others.
    static let busyFilesPause = Duration.seconds(60)
    /// An idle client releases a file after `cluster.post-op-delay-secs`, by default 1 s.
    static let eagerLockMs = 1_200
}

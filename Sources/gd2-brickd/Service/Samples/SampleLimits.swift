/// Limits of the samples behind the web page's graphs. Times are in seconds.
enum SampleLimits {
    /// The task runs every 30 s, so a busy brick is read on every second run.
    static let busyEvery: Int64 = 55
    static let idleEvery: Int64 = 295
    /// A query first reads the bricks whose last reading is older than this.
    static let watchedEvery: Int64 = 15
    /// A query reads at most this many bricks. So does the task, unless that would take more than
    /// `passesPerRound` passes to read all bricks.
    static let bricksPerPass = 64
    static let passesPerRound = 8
    static let bricksAtOnce = 4
    /// The timeout for a brick's process and disk. It is short, because a call occupies a thread.
    static let brickSeconds = 2
    /// No reading starts after this time, so that a query ends before gd2-rest's timeout.
    static let queryTime = Duration.seconds(1)
    static let taskTime = Duration.seconds(20)

    /// Traffic is not spread over a longer time than this.
    static let spanSeconds: Int64 = 1_200
    static let fineSeconds: Int64 = 60
    static let fineKeptSeconds: Int64 = 3_900
    static let coarseSeconds: Int64 = 600
    static let keptSeconds: Int64 = 87_000
    /// The limit for one brick. Only a brick that keeps failing reaches it.
    static let spans = 512
    /// The number of stopped or removed bricks whose samples are kept.
    static let endedTracks = 1_000
    /// The maximum number of steps in a query.
    static let steps = 1_440

    /// The samples are saved at most this often, and only if they have changed.
    static let saveEvery: Int64 = 595
    static let fileBytes = 64 << 20
}

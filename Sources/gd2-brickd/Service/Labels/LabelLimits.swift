import NIOCore

enum LabelLimits {
    static let fileBytes = 16 << 20
    static let threads = 4
    /// About how many current labels of stopped volumes the timer checks in one pass.
    static let checksPerPass = 100
    /// The timeout for one operation on a disk.
    static let diskWait = TimeAmount.seconds(3)
    /// The timeout for searching one file system.
    static let searchWait = TimeAmount.seconds(20)
    static let hintWait = TimeAmount.milliseconds(400)
    /// The levels and directory entries below each mount point that `volume recover` searches.
    static let search = (depth: 5, entries: 200_000)
    /// The same for doctor.
    static let hints = (depth: 3, entries: 3_000)
    static let problems = 20
}

/// Limits and intervals of the mirror.
enum Limits {
    static let retryMinMs = 20
    static let retryMaxMs = 500
    static let persistEveryMs = 400
    /// The pause between writes of the cache file, as a multiple of the last write's duration. A
    /// large file is too slow to write on every change.
    static let persistPause = 100
    static let persistEveryMaxMs = 2_000
    /// The number of recent views whose changed keys are tracked.
    static let recentChanges = 256
    /// The file is also written when the store has advanced by this many revisions without a change
    /// to mirrored keys. Otherwise its revision would be compacted, forcing a full reload.
    static let persistRevisions: Int64 = 1_000
    /// The delay before a failed write is retried, even if nothing has changed.
    static let persistRetryMs = 3_000
    /// With at least this many keys, changes are appended to the file.
    static let keysLogged = 1_000
    static let recordsDecodedInOneGo = 250
    /// The maximum size of the cache file in bytes.
    static let fileBytes = 512 << 20
}

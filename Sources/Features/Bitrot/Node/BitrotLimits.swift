import NIOCore

enum BitrotLimits {
    /// The maximum number of corrupted objects reported per node and volume.
    static let corruptedObjects = 1_000
    /// A brick may have millions of files.
    static let diskWait = TimeAmount.seconds(30)
    /// How long a query waits for a disk. gd2-rest waits 10 s for the response.
    static let queryWait = TimeAmount.seconds(6)
    /// How long one query computes the checksum of a file.
    static let checksumTime = Duration.seconds(3)
    /// How long, and for how many files, a checksum is kept for the next query.
    static let checksumLifetime = Duration.seconds(120)
    static let checksums = 256
}

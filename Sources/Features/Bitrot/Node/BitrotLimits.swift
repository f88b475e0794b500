import NIOCore

enum BitrotLimits {
    /// The maximum number of corrupted objects reported per node and volume.
    static let corruptedObjects = 1_000
    /// A brick may have millions of files.
    static let diskWait = TimeAmount.seconds(30)
}

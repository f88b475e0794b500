import NIOCore

enum BitrotLimits {
    /// Corrupted objects of one node and volume that are reported.
    static let corruptedObjects = 1_000
    /// A brick may have millions of files.
    static let diskWait = TimeAmount.seconds(30)
}

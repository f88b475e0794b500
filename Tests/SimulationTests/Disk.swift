import GlusterModel

/// A node's disk. A power failure loses what was not synced.
struct Disk {
    /// The marks of one directory.
    struct Mark: Hashable {
        var volume: VolumeID?
        /// The mark that this one replaced.
        var previous: VolumeID?
    }

    /// What programs see.
    var marks: [BrickPath: Mark] = [:]
    private var syncedMarks: [BrickPath: Mark] = [:]

    mutating func sync(_ path: BrickPath) { syncedMarks[path] = marks[path] }

    /// As the kernel does from time to time.
    mutating func syncAll() { syncedMarks = marks }

    mutating func crash() { marks = syncedMarks }
}

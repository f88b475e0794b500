import GlusterModel

/// A node's disk. A power failure loses what was not synced.
struct Disk {
    /// The volume ID xattrs of one directory.
    struct Mark: Hashable {
        var volume: VolumeID?
        /// The volume ID that `volume` replaced.
        var previous: VolumeID?
    }

    /// The state that programs see, including unsynced changes.
    var marks: [BrickPath: Mark] = [:]
    private var syncedMarks: [BrickPath: Mark] = [:]

    mutating func sync(_ path: BrickPath) { syncedMarks[path] = marks[path] }

    /// Simulates the kernel's periodic writeback.
    mutating func syncAll() { syncedMarks = marks }

    mutating func crash() { marks = syncedMarks }
}

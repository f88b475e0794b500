package import GlusterModel

/// The stored record of a snapshot. Its key is the snapshot's name.
package struct Snapshot: Hashable, Sendable, Codable {
    package static let feature = "snapshots"

    var schema = 1
    /// Used in the names of the brick copies.
    package var id: VolumeID
    package var takenMs: Int64
    package var description: String?
    package var head: VolumeHead
    package var topology: Topology
    package var options: [String: String]
    /// The disks of the copies that are not on btrfs, keyed by brick index.
    package var disks: [Int: BrickDisk]?
    /// The indices of the bricks that were unfilled or had pending heals. Nil if that is unknown,
    /// as for snapshots from glusterd or an older version.
    package var unhealed: [Int]?

    package init(_ volume: Volume, id: VolumeID, takenMs: Int64, description: String?) {
        self.id = id
        self.takenMs = takenMs
        self.description = description
        head = volume.head
        topology = volume.topology
        options = volume.options
    }

    /// The volume as it was when the snapshot was taken.
    package var volume: Volume { Volume(head: head, topology: topology, options: options) }
}

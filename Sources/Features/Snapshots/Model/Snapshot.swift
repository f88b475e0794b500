package import GlusterModel

/// A snapshot as the store has it, by its name.
package struct Snapshot: Hashable, Sendable, Codable {
    package static let feature = "snapshots"

    var schema = 1
    /// Copies of bricks are named by it.
    package var id: VolumeID
    package var takenMs: Int64
    package var description: String?
    package var head: VolumeHead
    package var topology: Topology
    package var options: [String: String]
    /// Where copies are that are not on btrfs, by the index of the brick.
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

    /// The volume of that moment.
    package var volume: Volume { Volume(head: head, topology: topology, options: options) }
}

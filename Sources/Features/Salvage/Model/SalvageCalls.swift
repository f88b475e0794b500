package import Feature
package import GlusterModel

package enum SalvageCalls {
    /// The volume groups that gd2 created and that the node can access. The argument is unused.
    package static let groups = NodeQuery<Bool, Set<String>>(
        "salvage.groups", timeout: .seconds(60))
    /// Mounts the storage of bricks that gd2 created, and searches the local file systems.
    package static let search = NodeAction<BrickSearch, BrickSearch.Outcome>(
        "salvage.search", timeout: .seconds(100))
    /// The label in a directory.
    package static let label = NodeQuery<BrickPath, BrickLabel>("salvage.label")
    /// The result of a shallow search that mounts nothing. The argument is unused.
    package static let hints = NodeQuery<Bool, SalvageHints>("salvage.hints")
    /// Whether one of the node's directories among these bricks contains shards.
    package static let hasShards = NodeQuery<[Brick], Bool>(
        "salvage.has-shards", timeout: .seconds(2))
    /// The input of the step `prepareBricks` that makes it refuse a directory with shards.
    package static let unsharded = JSONValue.string("unsharded")
}

package struct BrickSearch: Sendable, Codable {
    /// Directories to search in addition to the mount points.
    package var directories: [BrickPath]
    /// The volume groups whose thin volumes the node may mount.
    package var groups: Set<String>

    package struct Outcome: Sendable, Codable {
        package var bricks: [LabelledBrick] = []
        /// The places that could not be searched, with the causes.
        package var problems: [String] = []

        package init() {}
    }

    package init(directories: [BrickPath], groups: Set<String>) {
        self.directories = directories
        self.groups = groups
    }
}

/// A directory with a label. It omits the definition, so that a node's list stays small.
package struct LabelledBrick: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var name: VolumeName
    /// The brick as its label describes it.
    package var brick: Brick
    /// The node and directory in which it was found.
    package var peer: PeerID
    package var path: BrickPath
    package var version: BrickLabel.Version
    package var startRequests: Int
    /// True if the brick was moved to the trash or abandoned.
    package var isRetired = false
    /// True if the brick's first heal has not finished.
    package var isUnfilled = false
    /// True if the store has an outdated definition of the volume.
    package var isAhead = false
    /// The label's networks that this cluster does not have.
    package var missingNetworks: [String] = []
    /// The capacity of the brick's device, if gd2 created the brick.
    package var deviceBytes: UInt64?

    package init(_ label: BrickLabel, on peer: PeerID, at path: BrickPath) {
        self.peer = peer
        self.path = path
        volume = label.head.id
        name = label.head.name
        brick = label.brick
        version = label.version
        startRequests = label.head.startRequests
    }

    /// A directory at another path may be a copy or a snapshot of the brick.
    package var isInPlace: Bool { path == brick.path }

    /// The volume group of a brick that gd2 created on LVM, from `/srv/KIND/GROUP/VOLUME/brick`.
    package var group: String? {
        guard brick.space?.provisioner == Device.Kind.lvm.rawValue else { return nil }
        return "\(brick.path)".split(separator: "/").dropFirst(2).first.map { String($0) }
    }
}

package struct SalvageHints: Hashable, Sendable, Codable {
    /// The volumes that are on the node's disks but not in the store.
    package var volumes: Set<VolumeName> = []
    /// True if the cluster has no volumes, but the node has unmounted bricks that gd2 created.
    package var hasUnmounted = false

    package init() {}
}

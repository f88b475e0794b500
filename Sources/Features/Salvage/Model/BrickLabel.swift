import BrickFormat
import Feature
package import GlusterModel

/// The copy of a volume's definition that each brick keeps (docs/operators/lost-cluster.md).
/// Later versions must be able to read it, so new fields are optional.
package struct BrickLabel: Hashable, Sendable, Codable {
    /// Orders the labels of one volume. The generation comes first, because a restored store has a
    /// higher epoch but may have older bricks.
    package struct Version: Hashable, Sendable, Codable, Comparable {
        package var generation: Int
        package var epoch: Epoch
        package var revision: Int64

        package static func < (left: Self, right: Self) -> Bool {
            (left.generation, left.epoch, left.revision)
                < (right.generation, right.epoch, right.revision)
        }
    }

    /// The brick that holds this label.
    package var brick: Brick
    package var cluster: ClusterID
    package var version: Version
    package var head: VolumeHead
    package var topology: Topology
    package var options: [String: String]
    package var spellings: [String: OptionSpelling]
    /// The options whose values are left out.
    package var secretOptions: [String]
    /// The networks that restrict or encrypt access to the volume.
    package var networks: [String] = []
    package var nodeNames: [PeerID: String] = [:]

    package init(
        _ brick: Brick, of volume: Volume, cluster: ClusterID, epoch: Epoch, revision: Int64
    ) {
        self.brick = brick
        self.cluster = cluster
        version = Version(generation: volume.head.generation, epoch: epoch, revision: revision)
        topology = volume.topology
        options = volume.options.filter { !Volume.isCredential(option: $0.key) }
        spellings = volume.spellings.filter { !Volume.isCredential(option: $0.key) }
        secretOptions = volume.options.keys.filter { Volume.isCredential(option: $0) }.sorted()
        // Only these tasks describe the files on the bricks.
        let tasks: [String: VolumeTask] = (volume.head.tasks ?? [:]).filter {
            $0.key == QuotaLimits.feature || $0.key == MigrationCalls.task
        }
        head = volume.head
        head.credentials = nil
        head.metadata = volume.head.metadata.filter { !Volume.isCredential(option: $0.key) }
        head.tasks = tasks.isEmpty ? nil : tasks
    }

    package var volume: Volume {
        var volume = Volume(head: head, topology: topology, options: options)
        volume.spellings = spellings
        return volume
    }

    /// False if the file was damaged in a way that still decodes.
    package var isConsistent: Bool {
        let (all, count) = (topology.allBricks, topology.bricks.count)
        switch topology.layout {
        case .distribute: break
        case .replicate(let copies, _): guard copies > 0, copies <= count else { return false }
        case .disperse(let bricks, let redundancy):
            guard redundancy > 0, redundancy < bricks else { return false }
        }
        return count > 0 && count == head.bricksCount
            && count.isMultiple(of: topology.layout.bricksCount) && all.contains(brick)
            && Set(all.map(\.id)).count == all.count && head.generation == version.generation
            && (0..<Int(Int32.max)).contains(head.generation)
    }

    /// Whether `stored` comes from a store that went back in time, so that clients would miss
    /// files or regain access. `epoch` is that store's epoch, and `revision`
    /// the volume's last change in it.
    package func isAhead(of stored: Volume, in epoch: Epoch, revision: Int64? = nil) -> Bool {
        let (own, other) = (topology.allBricks.map(\.id), stored.topology.allBricks.map(\.id))
        // A second import from glusterd restarts the generations, with new brick IDs.
        guard head.id == stored.id, !Set(own).isDisjoint(with: other),
            head.generation >= stored.head.generation
        else { return false }
        if head.generation > stored.head.generation, own != other { return true }
        if version.epoch != epoch, let revision, revision < version.revision,
            stored.isMoreOpen(than: volume)
        {
            return true
        }
        let key = "features.shard"
        return version.epoch != epoch && options[key] == "on" && stored.options[key] != "on"
    }
}

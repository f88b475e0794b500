package import Feature
package import GlusterModel

/// The calls that give each directory a metadata subvolume (MDS): the set from which DHT copies the
/// directory's owner, mode and attributes (docs/internals/growth.md).
///
/// Directories are visited by bucket, which is the first two bytes of their GFID. Unlike a path, a
/// bucket is the same on all bricks and after a rename.
package enum MDSCalls {
    package static let buckets = 1 << 16

    package struct Start: Sendable, Codable {
        package var volume: VolumeID
        package var generation: Int
        package var bucket: Int

        package init(_ volume: Volume, bucket: Int) {
            self.volume = volume.id
            generation = volume.head.generation
            self.bucket = bucket
        }
    }

    /// The directories of one brick, from the requested bucket up to `end`.
    package struct Batch: Hashable, Sendable, Codable {
        package var end: Int
        /// By GFID.
        package var isMarked: [String: Bool]

        package init(end: Int, isMarked: [String: Bool]) {
            self.end = end
            self.isMarked = isMarked
        }
    }

    package struct Directories: Sendable, Codable {
        package var outage: Outage
        package var generation: Int
        package var bricks: [Int]
        package var ids: [String]

        package init(outage: Outage, generation: Int, bricks: [Int], ids: [String]) {
            self.outage = outage
            self.generation = generation
            self.bricks = bricks
            self.ids = ids
        }
    }

    /// Returns a batch for each brick that is readable and writable, by index. The node also saves
    /// the modes that DHT may damage.
    package static let survey = NodeAction<Start, [Int: Batch]>("layout.survey-directories")
    package static let mark = NodeAction<Directories, Bool>("layout.mark")
    /// Marks through a client, which locks a dispersed set and records heals for missing bricks.
    package static let markMounted = NodeAction<Directories, Bool>(
        "layout.mark-mounted", timeout: .seconds(30))
    /// Makes a node mark new directories for the next two minutes. Returns the bucket that the node
    /// has reached, which is ``buckets`` once it has caught up.
    package static let markNew = NodeAction<VolumeID, Int>("layout.mark-new")
    /// Returns the volumes in which the node has found unmarked directories since the last call.
    package static let takeUnmarked = NodeAction<Bool, [VolumeID]>(
        "layout.take-unmarked", from: .ownNode)
    /// Starts to copy ACLs to added sets. Returns false if the work continues in the background.
    package static let copyACLs = NodeAction<VolumeID, Bool>("layout.copy-acls")

    package struct Emptied: Sendable, Codable {
        package var volume: VolumeID
        /// Every reset of a brick increments it.
        package var startRequests: Int

        package init(_ volume: Volume) {
            self.volume = volume.id
            startRequests = volume.head.startRequests
        }
    }

    /// Creates the directories of the node's bricks on a brick that has lost them. Returns false
    /// until that has finished.
    package static let refill = NodeAction<Emptied, Bool>("layout.refill")
}

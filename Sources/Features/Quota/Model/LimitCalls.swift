package import BrickFormat
package import Feature
package import GlusterModel

/// The calls from gd2-rest to a node about the directories of a volume with bricks on that node.
package enum LimitCalls {
    package struct Place: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var path: String

        package init(volume: VolumeID, path: String) {
            self.volume = volume
            self.path = path
        }
    }

    package struct Wish: Hashable, Sendable, Codable {
        package var volume: VolumeID
        /// By gfid.
        package var limits: [String: QuotaLimits]

        package init(volume: VolumeID, limits: [String: QuotaLimits]) {
            self.volume = volume
            self.limits = limits
        }
    }

    package struct Directories: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var gfids: [String]

        package init(volume: VolumeID, gfids: [String]) {
            self.volume = volume
            self.gfids = gfids
        }
    }

    /// What a directory holds on all bricks together.
    package struct Usage: Hashable, Sendable, Codable {
        /// Absent where the quota daemon does not know it.
        package var path: String?
        package var size: Int64
        package var files: Int64
        package var directories: Int64

        package init(path: String?, size: Int64, files: Int64, directories: Int64) {
            self.path = path
            self.size = size
            self.files = files
            self.directories = directories
        }
    }

    /// The gfid of a directory; empty: there is none.
    package static let find = NodeQuery<Place, String>("quota.find")
    /// Gives the gfids that failed, with the reason.
    package static let apply = NodeAction<Wish, [String: String]>("quota.apply")
    package static let usage = NodeQuery<Directories, [String: Usage]>("quota.usage")
}

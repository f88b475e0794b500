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

    package struct Spec: Hashable, Sendable, Codable {
        package var volume: VolumeID
        /// Keyed by GFID.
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

    /// A directory's total usage across all bricks.
    package struct Usage: Hashable, Sendable, Codable {
        /// Nil if the quota daemon reports no path.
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

    /// A search of one brick for limits. A directory's bucket is the first two bytes of its GFID.
    package struct Scan: Hashable, Sendable, Codable {
        package static let buckets = 1 << 16

        package var volume: VolumeID
        package var brick: BrickID
        /// The first bucket to read.
        package var start: Int

        package init(volume: VolumeID, brick: BrickID, start: Int) {
            (self.volume, self.brick, self.start) = (volume, brick, start)
        }
    }

    package struct ScanPage: Hashable, Sendable, Codable {
        /// Keyed by GFID.
        package var limits: [String: QuotaLimits] = [:]
        /// The first bucket that has not been read.
        package var next: Int

        package init(next: Int) { self.next = next }
    }

    package static let scan = NodeQuery<Scan, ScanPage>("quota.scan")
    /// Returns a directory's GFID, or "" if the directory does not exist.
    package static let find = NodeQuery<Place, String>("quota.find")
    /// Returns the GFIDs that none of the node's bricks has. Fails if a brick is offline.
    package static let missing = NodeQuery<Directories, Set<String>>("quota.missing")
    /// Returns the GFIDs that failed, each with the reason.
    package static let apply = NodeAction<Spec, [String: String]>("quota.apply")
    package static let usage = NodeQuery<Directories, [String: Usage]>("quota.usage")
}

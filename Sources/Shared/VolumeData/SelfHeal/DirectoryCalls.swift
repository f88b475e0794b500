package import Feature
package import GlusterModel

/// The calls that compare and align the timestamps of directories in a dispersed set.
package enum DirectoryCalls {
    package struct Query: Sendable, Codable {
        package var volume: VolumeID
        package var bricks: Set<Int>
        package var ids: [String]

        package init(volume: VolumeID, bricks: Set<Int>, ids: [String]) {
            self.volume = volume
            self.bricks = bricks
            self.ids = ids
        }
    }

    package struct Update: Sendable, Codable {
        package var volume: VolumeID
        package var id: String
        /// Keyed by brick index.
        package var times: [Int: [UInt8]]

        package init(volume: VolumeID, id: String, times: [Int: [UInt8]]) {
            self.volume = volume
            self.id = id
            self.times = times
        }
    }

    /// Returns some of the directories in the heal indices, by volume and brick index.
    package static let pending = NodeQuery<[VolumeID], [VolumeID: [Int: [String]]]>(
        "self-heal.pending-directories")
    /// The response is keyed by brick index and directory ID. Offline bricks are omitted.
    package static let metadata = NodeQuery<Query, [Int: [String: DirectoryMetadata]]>(
        "self-heal.directory-metadata")
    package static let setTimes = NodeAction<Update, Bool>("self-heal.set-directory-times")
}

/// The metadata of a directory on one brick of a dispersed set.
package struct DirectoryMetadata: Hashable, Sendable, Codable {
    /// The metadata version, in network byte order.
    package var version: [UInt8]
    /// The encoded timestamps. The value starts with a fixed header and the ctime in network byte
    /// order (GlusterFS posix-metadata-disk.h), so the newest value sorts last.
    package var times: [UInt8]
    package var modeAndOwner: [UInt32]
    package var attributes: [String: [UInt8]]

    package init(
        version: [UInt8], times: [UInt8], modeAndOwner: [UInt32], attributes: [String: [UInt8]]
    ) {
        self.version = version
        self.times = times
        self.modeAndOwner = modeAndOwner
        self.attributes = attributes
    }
}

package import GlusterModel
package import Transaction

/// What a node has read about one brick's copy of a file.
package struct ScrubbedCopy: Hashable, Sendable, Codable {
    package struct Query: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var gfid: String
        package var bricks: Set<Int>

        package init(volume: VolumeID, gfid: String, bricks: Set<Int>) {
            (self.volume, self.gfid, self.bricks) = (volume, gfid, bricks)
        }
    }

    package enum Content: String, Sendable, Codable {
        case missing
        /// The scrubber has marked the copy as corrupted.
        case corrupted
        /// The content does not match its signature, but the copy is not marked yet.
        case mismatched
        /// The content matches its signature.
        case verified
        /// The file was written after it was last signed, so there is nothing to compare.
        case unsigned
        /// The checksum is not complete yet. The next query continues it.
        case verifying
    }

    /// Why the copy rules out a repair, as a clause that follows the brick's name. The other fields
    /// then have no meaning.
    package var failure: String?
    package var content: Content
    /// The paths of all hard links, sorted.
    package var names: [String]
    /// The indices of the replicas that have missed changes to the file.
    package var accused: Set<Int>
    /// For a fragment, its data version and then its metadata version, in network byte order.
    package var version: [UInt8]

    package init(
        _ content: Content = .missing, names: [String] = [], accused: Set<Int> = [],
        version: [UInt8] = [], failure: String? = nil
    ) {
        (self.content, self.names, self.accused) = (content, names, accused)
        (self.version, self.failure) = (version, failure)
    }
}

/// The input of the steps that repair a corrupted file.
package struct BitrotStep: Hashable, Sendable, Codable {
    package var gfid: String
    package var names: [String]
    /// Distinguishes repairs of the same file. In milliseconds since 1970.
    package var startedMs: Int64

    package init(gfid: String, names: [String], startedMs: Int64) {
        (self.gfid, self.names, self.startedMs) = (gfid, names, startedMs)
    }
}

extension StepName {
    package static let setAsideCorrupted = StepName(rawValue: "bitrot-set-aside")
    package static let recreateCorrupted = StepName(rawValue: "bitrot-recreate")
}

/// What a node has read from the disk of one brick.
package struct CopyReport: Hashable, Sendable, Codable {
    package enum Fill: String, Sendable, Codable { case unannounced, healing, filled }

    /// The position in ``versions`` of the checksum that covers all directories.
    package static let directoryBucket = 0

    /// Why the brick could not be examined. The other fields then have no meaning.
    package var failure: String?
    package var isOnline: Bool
    package var fill: Fill
    /// By brick index, how many files and directories have changes that the brick has missed.
    package var accused: [Int: Int]
    /// For a dispersed brick, checksums over the versions of the root and of all indexed files.
    package var versions: [UInt32]?
    package var corruptedFiles: Int
    /// True if a brick that is being reset has lost its files, but not their handles.
    package var isWiped: Bool?
    /// True until a requested full heal has crawled the brick.
    package var hasFullHeal: Bool?

    package init(
        failure: String? = nil, isOnline: Bool = false, fill: Fill = .filled,
        accused: [Int: Int] = [:], versions: [UInt32]? = nil, corruptedFiles: Int = 0
    ) {
        self.failure = failure
        self.isOnline = isOnline
        self.fill = fill
        self.accused = accused
        self.versions = versions
        self.corruptedFiles = corruptedFiles
    }
}

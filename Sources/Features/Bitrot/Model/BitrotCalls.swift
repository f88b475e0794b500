package import Feature
package import FeatureAPI
package import GlusterModel

/// The calls from gd2-rest to the nodes of a volume.
package enum BitrotCalls {
    package static let status = NodeQuery<VolumeID, ScrubReport>("bitrot.scrub-status")
    package static let scrubNow = NodeAction<VolumeID, Bool>("bitrot.scrub-now")
    /// Reads the disks of the online bricks, so it works without the scrubber.
    package static let corrupted = NodeQuery<CorruptionQuery, CorruptionReport>("bitrot.corrupted")
    /// The response is keyed by brick index.
    package static let copies = NodeQuery<ScrubbedCopy.Query, [Int: ScrubbedCopy]>("bitrot.copies")
}

/// The status that one node's scrubber reports for a volume.
package struct ScrubReport: Hashable, Sendable, Codable {
    package var isRunning = false
    package var scrubbedFiles = 0
    package var unsignedFiles = 0
    /// In the scrubber's format and the node's time zone. Empty until the first scrub has finished.
    package var lastTime = ""
    package var lastSeconds = 0
    /// The first corrupted files. `corruptedCount` is the total.
    package var corrupted: [CorruptedObject] = []
    package var corruptedCount = 0

    package init() {}
}

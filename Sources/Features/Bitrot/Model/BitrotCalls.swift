package import Feature
package import FeatureAPI
package import GlusterModel

/// The calls from gd2-rest to the nodes of a volume.
package enum BitrotCalls {
    package static let status = NodeQuery<VolumeID, ScrubReport>("bitrot.scrub-status")
    package static let scrubNow = NodeAction<VolumeID, Bool>("bitrot.scrub-now")
}

/// What the scrubber of one node says of a volume.
package struct ScrubReport: Hashable, Sendable, Codable {
    package var isRunning = false
    package var scrubbedFiles = 0
    package var unsignedFiles = 0
    /// As the scrubber writes it, in the node's time zone; empty before its first run has ended.
    package var lastTime = ""
    package var lastSeconds = 0
    /// The first of them.
    package var corrupted: [CorruptedObject] = []
    package var corruptedCount = 0

    package init() {}
}

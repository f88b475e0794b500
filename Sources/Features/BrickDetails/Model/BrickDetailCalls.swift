package import Feature
package import FeatureAPI
package import GlusterModel

/// The calls from gd2-rest to the nodes of a volume.
package enum BrickDetailCalls {
    package struct Request: Sendable, Codable {
        package var volume: VolumeID
        package var part: BrickDetailPart

        package init(volume: VolumeID, part: BrickDetailPart) {
            self.volume = volume
            self.part = part
        }
    }

    package struct DaemonRequest: Sendable, Codable {
        package var volume: VolumeID
        package var kind: String
        package var part: BrickDetailPart

        package init(volume: VolumeID, kind: String, part: BrickDetailPart) {
            self.volume = volume
            self.kind = kind
            self.part = part
        }
    }

    package struct Entry: Sendable, Codable {
        package var volume: VolumeID
        package var name: String

        package init(volume: VolumeID, name: String) {
            self.volume = volume
            self.name = name
        }
    }

    /// The details of the node's bricks, by index.
    package static let details = NodeQuery<Request, [Int: BrickDetail]>("brick-details.ask")
    /// The details of one of the volume's daemons on the node.
    package static let daemon = NodeQuery<DaemonRequest, BrickDetail>("brick-details.daemon")
    /// The PIDs of the volume's daemons on the node, by kind.
    package static let daemons = NodeQuery<VolumeID, [String: Int32]>("brick-details.daemons")
    /// Whether the root directory of one of the node's bricks has an entry of that name.
    package static let hasEntry = NodeQuery<Entry, Bool>("brick-details.has-entry")
}

/// The details that a brick can report. The raw value is the last component of the route.
package enum BrickDetailPart: String, Codable, CaseIterable, Sendable {
    case files
    case memory
    case clients
    case inodes
    case calls
    case open
}

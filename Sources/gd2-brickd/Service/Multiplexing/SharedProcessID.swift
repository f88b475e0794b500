import GlusterModel
import VolumeOptions

/// Identifies a multiplexed process. The path of its socket encodes all of these fields.
struct SharedProcessID: Hashable, Sendable {
    let group: ProcessGroup
    let port: Int
    let runDirectory: String

    var socket: String { "\(runDirectory)/gd2-\(group).\(port).socket" }
    /// The file that lists the bricks that may be attached, one per line.
    var list: String { socket + ".bricks" }
    var unit: String { "gluster-bricks-\(port)" }
}

extension SharedProcessID {
    init?(socket: String, port: Int, runDirectory: String) {
        let name = socket.dropFirst("\(runDirectory)/gd2-".count).prefix { $0 != "." }
        guard let group = ProcessGroup(name) else { return nil }
        self.init(group: group, port: port, runDirectory: runDirectory)
    }
}

/// A brick that was found in the list of a shared process.
struct FoundShare: Hashable, Sendable {
    var place: SharedProcessID
    var brick: BrickPath
}

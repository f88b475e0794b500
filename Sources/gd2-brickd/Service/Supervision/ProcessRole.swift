import GlusterModel

/// Identifies one of this node's processes.
enum ProcessRole: Hashable, Sendable, CustomStringConvertible {
    case brick(VolumeID, index: Int)
    /// An auxiliary daemon, such as `shd`. Without a volume, it serves the whole node.
    case daemon(kind: String, VolumeID?)

    var volume: VolumeID? {
        switch self {
        case .brick(let volume, _): volume
        case .daemon(_, let volume): volume
        }
    }

    /// The index under which it is reported: −1 for every daemon.
    var index: Int {
        switch self {
        case .brick(_, let index): index
        case .daemon: -1
        }
    }

    var description: String {
        switch self {
        case .brick(let volume, let index): "brick \(index) of \(volume)"
        case .daemon(let kind, .some(let volume)): "\(kind) of \(volume)"
        case .daemon(let kind, nil): kind
        }
    }
}

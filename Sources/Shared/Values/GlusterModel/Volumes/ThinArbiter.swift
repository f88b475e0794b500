/// A tie-breaker that records which of the two replicas in each set is good. It stores one small
/// file per set, and clients query it only when a replica is offline.
public enum ThinArbiter: Hashable, Sendable {
    /// On a node of this cluster, which runs it like a brick.
    case brick(Brick)
    /// On a host outside the cluster, set up by an administrator (GlusterFS
    /// `setup-thin-arbiter.sh`). Clients connect to its port 24007.
    case elsewhere(host: String, path: BrickPath)

    public var path: BrickPath {
        switch self {
        case .brick(let brick): brick.path
        case .elsewhere(_, let path): path
        }
    }

    /// Nil if the thin arbiter is outside the cluster.
    public var brick: Brick? {
        if case .brick(let brick) = self { return brick }
        return nil
    }
}

extension ThinArbiter: Codable {
    private enum Key: String, CodingKey { case brick, host, path }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Key.self)
        if let brick = try container.decodeIfPresent(Brick.self, forKey: .brick) {
            self = .brick(brick)
        } else {
            self = .elsewhere(
                host: try container.decode(String.self, forKey: .host),
                path: try container.decode(BrickPath.self, forKey: .path))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Key.self)
        switch self {
        case .brick(let brick): try container.encode(brick, forKey: .brick)
        case .elsewhere(let host, let path):
            try container.encode(host, forKey: .host)
            try container.encode(path, forKey: .path)
        }
    }
}

public import GlusterModel

/// The recipient of a volfile, which determines what the volfile may contain.
public struct Audience: Hashable, Sendable {
    /// True for root on this node, which gets the credentials that bypass `auth.allow`.
    public var isTrusted: Bool
    /// The highest op-version that the recipient supports.
    public var opVersion: Int

    public init(isTrusted: Bool, opVersion: Int = 100_000) {
        self.isTrusted = isTrusted
        self.opVersion = opVersion
    }
}

/// What a process needs a volfile for.
public enum VolfileRole: Hashable, Sendable {
    case client
    /// The brick with this index.
    case brick(index: Int)
    /// The volume's thin arbiter on a peer of this cluster.
    case thinArbiter
    case rebalance
    /// The daemon that connects to the bricks on behalf of mounts, and a mount that uses it.
    case gfproxyd, gfproxyClient
    /// The daemon that serves the volume's snapshots.
    case snapd
    /// The crawl over the brick with this index, when quota is turned on or off.
    case quotaCrawl(index: Int)
}

/// What a volume is a snapshot of.
public struct SnapshotOrigin: Hashable, Sendable {
    /// The snapshot's name, which differs from the name of its volume.
    public var name: String
    /// The volume that it was taken of.
    public var origin: VolumeName

    public init(name: String, origin: VolumeName) {
        self.name = name
        self.origin = origin
    }
}

/// The encryption that the networks require of bricks and clients, regardless of volume options.
public struct TLSContext: Hashable, Sendable {
    /// Whether the client connects to the bricks with TLS.
    public var isClients = false
    /// Whether the brick has a TLS listener in addition to the plaintext one.
    public var isBricks = false
    /// The subnets of clients that connect to bricks in plaintext; nil means all clients.
    public var plaintextSubnets: [String]?
    /// The directory of the node's certificate. If nil, GlusterFS uses its default location.
    public var certificates: String?
    /// The subnets of the nodes, if they connect to bricks with TLS.
    public var serverRanges: [String] = []

    public init() {}
}

/// The networks that a volume is limited to.
public struct NetworkLimit: Hashable, Sendable {
    /// The subnets of their clients.
    public var ranges: [String]
    public var hasTLS: Bool

    public init(ranges: [String], hasTLS: Bool) {
        self.ranges = ranges
        self.hasTLS = hasTLS
    }
}

/// The inputs to a volfile other than the volume.
public struct VolgenContext: Sendable {
    /// The host of each peer, as volfiles name it.
    public var hosts: [PeerID: String]
    public var credentials: TrustedCredentials
    /// Bricks of this volume on the same file system of their node; 0 for another node's bricks.
    public var sharedBrickCounts: [Int: Int]
    /// GD1's working directory, in which some xlators keep files.
    public var workingDirectory: String
    /// Indices of the bricks that files are being migrated off.
    public var decommissioned: Set<Int> = []
    /// Nil unless the volume is a snapshot.
    public var snapshot: SnapshotOrigin?
    /// The number of times quota has been enabled. Its xattr names include this number.
    public var quotaVersion = 0
    public var tls = TLSContext()
    /// Nil: clients of all networks may mount the volume.
    public var limit: NetworkLimit?

    public init(
        hosts: [PeerID: String], credentials: TrustedCredentials,
        sharedBrickCounts: [Int: Int] = [:], workingDirectory: String = "/var/lib/glusterd"
    ) {
        self.hosts = hosts
        self.credentials = credentials
        self.sharedBrickCounts = sharedBrickCounts
        self.workingDirectory = workingDirectory
    }
}

public enum VolgenError: Error, Equatable, CustomStringConvertible {
    case unknownPeer(PeerID, volume: VolumeName)
    case noSuchBrick(index: Int, volume: VolumeName)
    case noThinArbiter(volume: VolumeName)
    case noSelfHeal(volume: VolumeName)
    case noDaemon(kind: String)
    case opVersion(needed: Int, known: Int, volume: VolumeName, options: [String])

    public var description: String {
        switch self {
        case .unknownPeer(let peer, let volume):
            "volume \(volume) has a brick on node \(peer), whose address is unknown"
        case .noSuchBrick(let index, let volume): "volume \(volume) has no brick \(index)"
        case .noThinArbiter(let volume):
            "volume \(volume) has no thin-arbiter brick managed by this cluster"
        case .noSelfHeal(let volume):
            "volume \(volume) has no redundancy, so there is nothing to heal"
        case .noDaemon(let kind):
            "cannot generate the volfile for \(kind): this node's peer ID is not known yet"
        case .opVersion(let needed, let known, let volume, let options):
            "volume \(volume) requires op-version \(needed) "
                + "for \(options.joined(separator: ", ")), "
                + "but the client only supports op-version \(known); "
                + "upgrade GlusterFS on the client"
        }
    }
}

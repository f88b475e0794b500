public import GlusterModel
public import Networks
public import StoreAPI

/// The cluster state decoded from a view. A record that this version cannot read is left out and
/// listed in ``unreadable``. A volume with a damaged topology is listed by the key of its head.
public struct ClusterState: Sendable {
    public var identity: StoreIdentity?
    public var revision: Int64 = 0
    public var freshness: MirrorView.Freshness = .stale(age: nil)
    public var peers: [PeerID: Peer] = [:]
    public var volumes = SharedTable<VolumeID, Volume>()
    /// Modification revisions of the heads.
    public var headRevisions = SharedTable<VolumeID, Int64>()
    /// Modification revisions of head and options, whichever is newer.
    public var volumeRevisions = SharedTable<VolumeID, Int64>()
    public var reports = SharedTable<VolumeID, [PeerID: VolumeReport]>()
    /// Volumes with bricks that a node reports as needing a restart.
    public var awaitingRestarts: Set<VolumeID> = []
    public var clusterOptions: [String: String] = [:]
    public var networks = NetworkMap()
    public var certificates = CertificateState()
    /// Volumes that exist but are unreadable, because their head or generation is damaged or from
    /// another version. Callers must not treat them as deleted.
    public var unreadableVolumes: Set<VolumeID> = []
    /// Keys of records that could not be decoded.
    public var unreadable: [String] = []
    private var names = SharedTable<VolumeName, VolumeID>()
    private var bricks = BrickIndex()

    public init() {}

    public init(_ view: MirrorView) {
        var decoder = ClusterDecoder()
        self = decoder.state(of: view)
    }

    /// Updates a volume, or removes it if `volume` is nil.
    mutating func set(_ id: VolumeID, _ volume: Volume?) {
        let old = volumes[id]
        for name in old?.allNames ?? [] where names[name] == id { names[name] = nil }
        if old?.topology != volume?.topology {
            if let old { bricks.count(old, -1) }
            if let volume { bricks.count(volume, 1) }
        }
        volumes[id] = volume
        for name in volume?.allNames ?? [] { names[name] = id }
    }

    /// Returns false if `path` overlaps no brick on `peer`. True may be a false positive.
    public func mayOverlapBrick(_ path: String, on peer: PeerID) -> Bool {
        bricks.mayOverlap(path, on: peer)
    }

    public func volume(named name: VolumeName) -> Volume? {
        names[name].flatMap { volumes[$0] }.flatMap { $0.name == name ? $0 : nil }
    }

    /// Finds a volume by its current name or a former one, which clients and volfile IDs still use.
    public func volume(everNamed text: String) -> Volume? {
        if text.hasPrefix(ServedSnapshot.prefix) {
            return volumes.values.first {
                $0.head.snapshot.map { ServedSnapshot.prefix + "\($0.name)" } == text
            }
        }
        return (try? VolumeName(validating: text)).flatMap { names[$0] }.flatMap { volumes[$0] }
    }

    public func volume(named text: String) -> Volume? {
        (try? VolumeName(validating: text)).flatMap { volume(named: $0) }
    }

    /// The cluster options as users see them.
    public var shownClusterOptions: [String: String] { showing(clusterOptions) }

    /// Adds ``SharedStorage/optionKey`` to the `stored` cluster options.
    public func showing(_ stored: [String: String]) -> [String: String] {
        guard volume(named: SharedStorage.volumeName)?.isSharedStorage == true else {
            return stored
        }
        return stored.merging([SharedStorage.optionKey: "enable"]) { $1 }
    }

    public func headRevision(of id: VolumeID) -> Int64? { headRevisions[id] }

    /// True if the networks are unreadable and no earlier value is available.
    public var hasUnknownNetworks: Bool {
        networks.networks.isEmpty && unreadable.contains { $0 == identity?.keys.networks }
    }

    /// This node, when the view has it.
    public var selfPeer: Peer? { identity.flatMap { peers[$0.peer] } }
}

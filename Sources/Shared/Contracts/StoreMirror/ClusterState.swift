public import GlusterModel
public import Networks
public import StoreAPI

/// What a view says of the cluster, decoded. A record that this version cannot read is left out and
/// listed in ``unreadable``; a volume whose generation is incomplete is not there yet.
public struct ClusterState: Sendable {
    public var identity: StoreIdentity?
    public var revision: Int64 = 0
    public var freshness: MirrorView.Freshness = .stale(age: nil)
    public var peers: [PeerID: Peer] = [:]
    public var volumes: [VolumeID: Volume] = [:]
    /// Modification revisions of the heads.
    public var headRevisions: [VolumeID: Int64] = [:]
    /// Modification revisions of head and options, whichever is newer.
    public var volumeRevisions: [VolumeID: Int64] = [:]
    public var reports: [VolumeID: [PeerID: VolumeReport]] = [:]
    public var clusterOptions: [String: String] = [:]
    public var networks = NetworkMap()
    public var certificates = CertificateState()
    /// Volumes that are there and cannot be read: their heads or generations are of another
    /// version, or damaged. Nobody may take them for gone.
    public var unreadableVolumes: Set<VolumeID> = []
    /// Keys of records that could not be decoded.
    public var unreadable: [String] = []
    private var names: [VolumeName: VolumeID] = [:]

    public init() {}

    public init(_ view: MirrorView) {
        var decoder = ClusterDecoder()
        self = decoder.state(of: view)
    }

    /// A volume as it is now; nil: it is gone.
    mutating func set(_ id: VolumeID, _ volume: Volume?) {
        for name in volumes[id]?.allNames ?? [] where names[name] == id { names[name] = nil }
        volumes[id] = volume
        for name in volume?.allNames ?? [] { names[name] = id }
    }

    public func volume(named name: VolumeName) -> Volume? {
        names[name].flatMap { volumes[$0] }.flatMap { $0.name == name ? $0 : nil }
    }

    /// Also by a former name, as clients and volfile ids have it.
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

    public func headRevision(of id: VolumeID) -> Int64? { headRevisions[id] }

    /// This node, when the view has it.
    public var selfPeer: Peer? { identity.flatMap { peers[$0.peer] } }
}

public import GlusterModel

/// `events/<peer>/<id>`: the events of one store write, saved as part of that write. They are
/// ordered by the key's create revision.
public struct StoredEvents: Hashable, Sendable, Codable {
    public var schema = 1
    /// Unix time of the node that wrote it.
    public var atMs: Int64
    /// The user who requested the change, if known.
    public var by: String?
    public var events: [StoredEvent]

    public init(atMs: Int64, by: String? = nil, events: [StoredEvent]) {
        self.atMs = atMs
        self.by = by
        self.events = events
    }
}

extension StoreKeys {
    /// Returns the operation that writes `events`, for the Txn of the change that they describe.
    public func putting(_ events: StoredEvents, by peer: PeerID) throws -> Operation {
        var generator = SystemRandomNumberGenerator()
        let key = self.events(TransactionID(using: &generator), by: peer)
        return .put(key: key, value: try RecordCoding.encode(events))
    }
}

public struct StoredEvent: Hashable, Sendable, Codable {
    /// A UUID that never changes, so that a receiver can detect duplicates.
    public var id: String
    /// An ``EventName``, or a name defined by a feature or a later version.
    public var name: String
    /// The GlusterFS event name (eventtypes.h), or nil if there is no equivalent.
    public var gluster: String?
    public var data: [String: String]

    public init(_ name: EventName, _ data: [String: String]) {
        self.init(name.rawValue, gluster: name.gluster, data)
    }

    public init(_ name: String, gluster: String?, _ data: [String: String]) {
        var generator = SystemRandomNumberGenerator()
        id = TransactionID(using: &generator).description
        self.name = name
        self.gluster = gluster
        self.data = Redaction.event(data)
    }
}

/// The core events, named as in GlusterD2 or in the same style. Add new names to
/// docs/operators/events.md.
public enum EventName: String, CaseIterable, Sendable {
    case volumeCreated = "volume.created"
    case volumeStarted = "volume.started"
    case volumeStopped = "volume.stopped"
    case volumeRenamed = "volume.renamed"
    case volumeDeleted = "volume.deleted"
    case volumeExpanded = "volume.expanded"
    case volumeShrunk = "volume.shrunk"
    case brickReplaced = "volume.brick.replaced"
    case optionsSet = "volume.options.set"
    case optionsReset = "volume.options.reset"
    case peerAdded = "peer.added"
    case peerRemoved = "peer.removed"
    case brickConnected = "brick.connected"
    case brickDisconnected = "brick.disconnected"
    case networksChanged = "networks.changed"
    case jobFailed = "job.failed"
    case jobCancelled = "job.cancelled"

    var gluster: String? {
        switch self {
        case .volumeCreated: "VOLUME_CREATE"
        case .volumeStarted: "VOLUME_START"
        case .volumeStopped: "VOLUME_STOP"
        case .volumeDeleted: "VOLUME_DELETE"
        case .volumeExpanded: "VOLUME_ADD_BRICK"
        case .volumeShrunk: "VOLUME_REMOVE_BRICK_COMMIT"
        case .brickReplaced: "BRICK_REPLACE"
        case .optionsSet: "VOLUME_SET"
        case .optionsReset: "VOLUME_RESET"
        case .peerAdded: "PEER_ATTACH"
        case .peerRemoved: "PEER_DETACH"
        case .brickConnected: "BRICK_CONNECTED"
        case .brickDisconnected: "BRICK_DISCONNECTED"
        case .volumeRenamed, .networksChanged, .jobFailed, .jobCancelled: nil
        }
    }
}

/// A request to create a geo-replication session.
///
/// Follows GlusterD2, which has no `ssh-port` or `failback`.
public struct GeorepCreateReq: Hashable, Sendable, Codable {
    /// Name or ID of the primary volume, which must be started.
    public var volume: String
    /// SSH user at the secondary site. Defaults to `root`.
    public var remoteUser: String?
    /// Nodes of the secondary site. One is enough, because the others are discovered.
    public var remoteHosts: [GeorepHost]
    /// Name of the secondary volume.
    public var remoteVolume: String
    /// SSH port of the secondary site. Defaults to 22.
    public var sshPort: Int?
    /// Copy only the changes since the failover, from this promoted volume to its former primary.
    public var isFailback: Bool?
    /// Accept a secondary volume that has files or cannot be checked. Its files may be lost.
    /// An existing session to that volume gets the new address and keeps its state and options.
    public var force: Bool?

    public init(
        volume: String, remoteUser: String? = nil, remoteHosts: [GeorepHost], remoteVolume: String,
        sshPort: Int? = nil
    ) {
        self.volume = volume
        self.remoteUser = remoteUser
        self.remoteHosts = remoteHosts
        self.remoteVolume = remoteVolume
        self.sshPort = sshPort
    }

    enum CodingKeys: String, CodingKey {
        case volume = "mastervol"
        case remoteUser = "remoteuser"
        case remoteHosts = "remotehosts"
        case remoteVolume = "remotevol"
        case isFailback = "failback"
        case sshPort = "ssh-port"
        case force
    }
}

extension GeorepCreateReq {
    /// The error's `reason` field when the secondary rejects the SSH login.
    package static let missingKey = "missing-key"
}

/// A node of the secondary site.
public struct GeorepHost: Hashable, Sendable, Codable {
    /// Ignored. Accepted for compatibility with GlusterD2.
    public var peerID: String?
    /// Host name or address of the node.
    public var host: String

    public init(_ host: String) { self.host = host }

    enum CodingKeys: String, CodingKey {
        case peerID = "peerid"
        case host
    }
}

/// A geo-replication session, which copies a primary volume to a volume at another site.
///
/// Follows GlusterD2, which has no `failback` or `resync`.
public struct GeorepSession: Hashable, Sendable, Codable {
    /// State of a geo-replication session. `Created` means that it has never been started.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case created = "Created"
        case started = "Started"
        case paused = "Paused"
        case stopped = "Stopped"
    }

    /// ID of the primary volume.
    public var volumeID: String
    /// Name of the primary volume.
    public var volume: String
    /// SSH user at the secondary site.
    public var remoteUser: String
    /// Nodes of the secondary site.
    public var remoteHosts: [GeorepHost]
    /// ID of the secondary volume.
    public var remoteVolumeID: String
    /// Name of the secondary volume.
    public var remoteVolume: String
    /// State of the session.
    public var state: State
    /// One worker for each brick of the primary volume.
    public var workers: [GeorepWorker]
    /// The session options that are set, by name.
    public var options: [String: String]
    /// True if the session copies changes back to the former primary after a failover.
    public var isFailback: Bool?
    /// `needed` after a snapshot restore, then `pending` from the request until the resync has
    /// finished. The secondary differs from the primary while this field is present.
    public var resync: String?

    public init(
        volumeID: String, volume: String, remoteUser: String, remoteHosts: [GeorepHost],
        remoteVolumeID: String, remoteVolume: String, state: State, options: [String: String]
    ) {
        self.volumeID = volumeID
        self.volume = volume
        self.remoteUser = remoteUser
        self.remoteHosts = remoteHosts
        self.remoteVolumeID = remoteVolumeID
        self.remoteVolume = remoteVolume
        self.state = state
        self.options = options
        workers = []
    }

    /// The secondary, such as `h4::copy` or `ann@h4::copy`.
    public var remote: String {
        (remoteUser == "root" ? "" : remoteUser + "@")
            + "\(remoteHosts.first?.host ?? "")::\(remoteVolume)"
    }

    enum CodingKeys: String, CodingKey {
        case volumeID = "master_volume_id"
        case volume = "master_volume"
        case remoteUser = "remote_user"
        case remoteHosts = "remote_hosts"
        case remoteVolumeID = "remote_volume_id"
        case remoteVolume = "remote_volume"
        case state = "monitor_status"
        case workers
        case isFailback = "failback"
        case resync
        case options
    }
}

/// The SSH key with which a primary volume's nodes log in to the secondary site.
///
/// Follows GlusterD2.
public struct GeorepKey: Hashable, Sendable, Codable {
    /// The public key, in OpenSSH format.
    public var text: String

    public init(_ text: String) { self.text = text }

    enum CodingKeys: String, CodingKey { case text = "gsyncd" }
}

/// Body of `POST /v1/geo-replication`, with GD2's fields.
public struct GeorepCreateReq: Hashable, Sendable, Codable {
    public var volume: String
    public var remoteUser: String?
    /// One is enough: the others are found.
    public var remoteHosts: [GeorepHost]
    public var remoteVolume: String
    /// gd2's own: where sshd of the other site listens.
    public var sshPort: Int?
    /// gd2's own: the other volume is the first site of this promoted one, and lacks only what
    /// changed since.
    public var isFailback: Bool?
    /// Accept another volume that has files, or that cannot be checked. Its files may be lost.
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

public struct GeorepHost: Hashable, Sendable, Codable {
    /// GD2's; gd2 neither needs nor knows it.
    public var peerID: String?
    public var host: String

    public init(_ host: String) { self.host = host }

    enum CodingKeys: String, CodingKey {
        case peerID = "peerid"
        case host
    }
}

/// A volume and its copy at another site, with GD2's fields.
public struct GeorepSession: Hashable, Sendable, Codable {
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case created = "Created"
        case started = "Started"
        case paused = "Paused"
        case stopped = "Stopped"
    }

    public var volumeID: String
    public var volume: String
    public var remoteUser: String
    public var remoteHosts: [GeorepHost]
    public var remoteVolumeID: String
    public var remoteVolume: String
    public var state: State
    /// One for each brick.
    public var workers: [GeorepWorker]
    public var options: [String: String]
    /// gd2's own: see ``GeorepCreateReq/isFailback``.
    public var isFailback: Bool?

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

    /// `h4::copy`, or `ann@h4::copy`.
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
        case options
    }
}

/// The key by which a volume's nodes log in to the other site, with GD2's fields.
public struct GeorepKey: Hashable, Sendable, Codable {
    /// The public part, as OpenSSH writes it.
    public var text: String

    public init(_ text: String) { self.text = text }

    enum CodingKeys: String, CodingKey { case text = "gsyncd" }
}

/// A volume or directory that a gateway serves.
public struct ExportInfo: Hashable, Sendable, Codable {
    /// Name of the export. Clients use `ADDRESS:/NAME` or `//ADDRESS/NAME`.
    public var name: String
    /// Name of the gateway.
    public var gateway: String
    /// The gateway's IP address.
    public var address: String
    /// Name of the volume.
    public var volume: String
    /// The directory, relative to the volume's root.
    public var path: String
    /// Whether it is served over NFS.
    public var nfs: Bool
    /// Whether it is served over SMB.
    public var smb: Bool
    /// True while the export is paused because its volume is stopped. Otherwise absent.
    public var paused: Bool?
    /// The options. All are present except `nfs` and `smb`.
    public var options: ExportOptions
    /// After a change: what else was changed, and warnings.
    public var notes: [String]?

    public init(
        name: String, gateway: String, address: String, volume: String, path: String, nfs: Bool,
        smb: Bool, options: ExportOptions
    ) {
        self.name = name
        self.gateway = gateway
        self.address = address
        self.volume = volume
        self.path = path
        self.nfs = nfs
        self.smb = smb
        self.options = options
    }
}

/// An exported directory of a volume.
public struct ExportedPath: Hashable, Sendable, Codable {
    /// Name of the export.
    public var name: String
    /// The directory, from the volume's root, such as `/projects`.
    public var path: String

    public init(name: String, path: String) {
        self.name = name
        self.path = path
    }
}

/// Who can use an export, and how.
public struct ExportOptions: Hashable, Sendable, Codable {
    /// Addresses or subnets of the clients. Required for NFS. If empty, SMB admits any address.
    public var clients: [String]?
    /// Reject all changes. Default false.
    public var readOnly: Bool?
    /// NFS: treat root as an anonymous user. Default false.
    public var rootSquash: Bool?
    /// NFS: admit only source ports below 1024. Default true from store schema 5.
    public var reservedPort: Bool?
    /// SMB: admit clients without a password. Default false.
    public var guest: Bool?
    /// SMB: admit only these users. If empty, all SMB users are admitted.
    public var users: [String]?
    /// SMB: show active snapshots with a timestamp as Previous Versions. Default false.
    public var previousVersions: Bool?
    /// Only when changing an export: add or remove NFS. Removing it resets the NFS options.
    public var nfs: Bool?
    /// Only when changing an export: add or remove SMB. Removing it resets the SMB options.
    public var smb: Bool?

    public init() {}

    enum CodingKeys: String, CodingKey {
        case clients, guest, users, nfs, smb
        case readOnly = "read-only"
        case rootSquash = "root-squash"
        case reservedPort = "reserved-port"
        case previousVersions = "previous-versions"
    }
}

/// A request to create an export.
public struct ExportCreateReq: Hashable, Sendable, Codable {
    /// Name of a started volume.
    public var volume: String
    /// The directory, which is created if it is missing. Default `/`.
    public var path: String?
    /// Name of the gateway.
    public var gateway: String
    /// Name of the export. The default is the name of the directory or volume.
    public var name: String?
    /// Serve NFS version 4.
    public var nfs: Bool?
    /// Serve SMB version 3.
    public var smb: Bool?
    /// Who can use the export, and how.
    public var options: ExportOptions?

    public init(volume: String, gateway: String) {
        self.volume = volume
        self.gateway = gateway
    }
}

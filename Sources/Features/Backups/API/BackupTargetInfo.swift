/// A restic repository that holds backups.
public struct BackupTargetInfo: Hashable, Sendable, Codable {
    /// Name of the target.
    public var name: String
    /// Location of the repository, as restic accepts it.
    public var url: String
    /// Names of the nodes that use the target. If empty, any node can.
    public var nodes: [String]
    /// After a change: what was found at the location, and warnings.
    public var notes: [String]?

    public init(name: String, url: String, nodes: [String]) {
        self.name = name
        self.url = url
        self.nodes = nodes
    }
}

/// A request to add a backup target.
public struct BackupTargetAddReq: Hashable, Sendable, Codable {
    /// Name of the target: up to 32 letters, digits, `-` and `_`. Case is ignored.
    public var name: String
    /// `s3:https://HOST/BUCKET`, `sftp:USER@HOST:/PATH`, `sftp://USER@HOST:PORT//PATH` or `/PATH`.
    public var url: String
    /// How to reach the repository. The password is required.
    public var options: BackupTargetOptions
    /// Allow a new repository in a directory on the root file system. Default false.
    public var allowRootDir: Bool?

    public init(name: String, url: String, options: BackupTargetOptions) {
        self.name = name
        self.url = url
        self.options = options
    }

    enum CodingKeys: String, CodingKey {
        case name, url, options
        case allowRootDir = "allow-root-dir"
    }
}

/// How the nodes reach a backup target.
public struct BackupTargetOptions: Hashable, Sendable, Codable {
    /// No response contains these.
    public var secrets: BackupSecrets?
    /// S3: the region, if the server requires one.
    public var region: String?
    /// S3: the CA certificates that sign the server's certificate, in PEM format.
    public var caCertificates: String?
    /// IDs, names or addresses of the nodes that can reach the target. The default is all nodes,
    /// or for a directory, the node that receives the request.
    public var nodes: [String]?
    /// SFTP: trust the server's current host key instead of the saved one. Default false.
    public var newHostKey: Bool?

    public init() {}

    enum CodingKeys: String, CodingKey {
        case secrets, region, nodes
        case caCertificates = "ca-certificates"
        case newHostKey = "new-host-key"
    }
}

/// The secrets of a backup target.
public struct BackupSecrets: Hashable, Sendable, Codable, CustomStringConvertible {
    /// The password that encrypts the repository.
    public var password: String?
    /// S3: the access key ID.
    public var accessKeyID: String?
    /// S3: the secret access key.
    public var secretAccessKey: String?
    /// SFTP: a private key without a passphrase.
    public var sshKey: String?

    public init() {}

    public var description: String { "(hidden)" }

    enum CodingKeys: String, CodingKey {
        case password
        case accessKeyID = "access-key-id"
        case secretAccessKey = "secret-access-key"
        case sshKey = "ssh-key"
    }
}

package import RESTAPI

/// The contents of a cluster file (docs/operators/cluster-file.md), in the file's order.
///
/// Nil means that the key is absent: a new object gets the default, and an existing object keeps
/// its value. ``FileKeys`` maps the keys to the properties.
package struct ClusterFile: Equatable, Sendable {
    package var nodes: [Node] = []
    package var networks: [Network] = []
    package var options: [String: String] = [:]
    package var backupTargets: [BackupTarget] = []
    package var storeBackups: [Backup] = []
    package var volumes: [Volume] = []
    package var gateways: [Gateway] = []
    package var smbUsers: [SMBUser] = []
    package var exports: [Export] = []
    package var users: [User] = []
    package var notifications = Notifications()
    package var repair: Repair?

    package init() {}
}

extension ClusterFile {
    /// A peer and its devices.
    package struct Node: Equatable, Sendable {
        package var name: String
        /// If empty, the name is the address.
        package var addresses: [String] = []
        package var zone: String?
        package var ssh: String?
        package var codeFile: String?
        package var devices: [Device] = []

        package init(name: String) { self.name = name }
    }

    /// A disk or directory for bricks.
    package struct Device: Equatable, Sendable {
        package var path: String
        package var provisioner: String?
        package var tags: [String]?
        package var overcommit: Double?

        package init(path: String) { self.path = path }
    }

    /// A network over which clients or nodes reach the bricks.
    package struct Network: Equatable, Sendable {
        package var name: String
        package var subnets: [String] = []
        package var clients: [String]?
        package var tls: String?
        package var hostname: String?

        package init(name: String) { self.name = name }
    }

    /// A restic repository.
    package struct BackupTarget: Equatable, Sendable {
        package var name: String
        package var url = ""
        package var credentialsFile: String?
        package var sshKeyFile: String?
        package var caFile: String?
        package var nodes: [String]?
        package var allowRootDir: Bool?

        package init(name: String) { self.name = name }
    }

    /// A floating address for NFS and SMB.
    package struct Gateway: Equatable, Sendable {
        package var name: String
        package var address = ""
        package var nodes: [String]?

        package init(name: String) { self.name = name }
    }

    /// A user of SMB shares.
    package struct SMBUser: Equatable, Sendable {
        package var name: String
        package var passwordFile: String?
        package var uid: Int?
        package var gid: Int?
        package var groups: [Int]?

        package init(name: String) { self.name = name }
    }

    /// A volume or directory that a gateway serves.
    package struct Export: Equatable, Sendable {
        package var name: String
        package var volume = ""
        package var path = "/"
        package var gateway = ""
        package var nfs = false
        package var smb = false
        package var clients = Clients.only([])
        package var readOnly: Bool?
        package var rootSquash: Bool?
        package var reservedPort: Bool?
        package var guest: Bool?
        package var users: [String]?
        package var previousVersions: Bool?

        package init(name: String) { self.name = name }
    }

    /// A user of the REST API.
    package struct User: Equatable, Sendable {
        package var name: String
        package var role: Role = .viewer
        package var volumes: [String]?

        package init(name: String) { self.name = name }
    }

    /// The receivers of events.
    package struct Notifications: Equatable, Sendable {
        package var email: Email?
        package var webhooks: [Webhook] = []

        package init() {}
    }

    /// The settings for sending health events by e-mail.
    package struct Email: Equatable, Sendable {
        package var server = ""
        package var from = ""
        package var to: [String] = []
        package var user: String?
        package var passwordFile: String?
        package var tls: Bool?
        package var caFile: String?
        package var delaySeconds: Int?

        package init() {}
    }

    /// A URL that receives every event.
    package struct Webhook: Equatable, Sendable {
        package var url: String
        package var tokenFile: String?
        package var secretFile: String?

        package init(url: String) { self.url = url }
    }

    /// The settings of automatic repair.
    package struct Repair: Equatable, Sendable {
        package var enabled = true
        package var afterSeconds: Int?
        package var atOnce: Int?

        package init() {}
    }
}

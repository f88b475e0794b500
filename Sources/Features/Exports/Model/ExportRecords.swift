import Feature
package import GD2Error
package import GlusterModel
package import Networks

/// A gateway, as stored.
package struct ExportGateway: Hashable, Sendable, Codable {
    package struct Member: Hashable, Sendable, Codable {
        package var peer: PeerID
        package var interface: String
        /// The node's own address in the gateway's subnet.
        package var address: String

        package init(peer: PeerID, interface: String, address: String) {
            self.peer = peer
            self.interface = interface
            self.address = address
        }

        /// Whether the values are safe in keepalived.conf.
        package var isValid: Bool {
            ExportName.isPlain(interface, marks: "-_.")
                && IPAddress(address)?.description == address
        }
    }

    package var id: Identifier<ExportGateway>
    package var name: ExportName
    package var address: FloatingAddress
    /// The VRRP router ID. The advertisements are unicast, so only this cluster's IDs must differ.
    package var routerID: Int
    /// In order of preference. Empty if all were removed from the cluster by force.
    package var members: [Member]
    /// Counts the requests to move the address to the first member.
    package var moves = 0
    /// The ``ExportRecords/Counters/revision`` of the last change to the gateway's files.
    package var revision: Int64 = 0

    package init(name: ExportName, address: FloatingAddress, routerID: Int, members: [Member]) {
        var generator = SystemRandomNumberGenerator()
        id = Identifier(using: &generator)
        self.name = name
        self.address = address
        self.routerID = routerID
        self.members = members
    }

    package var peers: Set<PeerID> { Set(members.map(\.peer)) }
}

/// An export, as stored.
package struct Export: Hashable, Sendable, Codable {
    /// Part of every NFS file handle.
    package var id: Int
    package var name: ExportName
    package var gateway: ExportName
    /// One of ``Volume/allNames``, which no other volume can take. A rename does not change the
    /// stored name, so the servers keep their mounts.
    package var volume: VolumeName
    package var path: VolumePath
    package var nfs = false
    package var smb = false
    package var clients: [Subnet] = []
    package var readOnly = false
    package var rootSquash = false
    package var guest = false
    package var users: [ExportName] = []
    package var previousVersions = false
    /// True or absent. It needs schema 5, because an older node would ignore it.
    private var reservedPort: Bool?

    package init(
        id: Int, name: ExportName, gateway: ExportName, volume: VolumeName, path: VolumePath
    ) {
        self.id = id
        self.name = name
        self.gateway = gateway
        self.volume = volume
        self.path = path
    }

    /// Whether NFS clients must connect from a port below 1024, which only root can bind.
    package var requiresReservedPort: Bool {
        get { reservedPort == true }
        set { reservedPort = newValue ? true : nil }
    }

    /// For example `gv0/projects`.
    package var source: String { "\(volume)" + (path.description == "/" ? "" : path.description) }

    package var hasValidPath: Bool {
        let bytes = path.description.utf8
        return VolumePath(path.description) == path && bytes.count <= ExportLimits.pathBytes
            && bytes.allSatisfy { $0 >= 0x20 && $0 != 0x7f }
    }
}

/// A user of all SMB shares, as stored.
package struct SMBUser: Hashable, Sendable, Codable, CustomStringConvertible {
    /// The default group of all users, and the guest's user ID. systemd leaves this range unused
    /// (https://systemd.io/UIDS-GIDS).
    package static let sharedID = 200_000
    package static let guestName = "gd2-guest"
    /// 0 is root, and the largest 32-bit value means "no ID" in system calls.
    package static let ids = 1...4_294_967_294

    package var name: ExportName
    package var uid: Int
    package var gid: Int
    /// The supplementary group IDs in ascending order, or nil if there are none. Needs schema 5.
    package var groups: [Int]?
    /// In hexadecimal. It is as good as the password for logging in.
    package var ntHash: String

    package init(name: ExportName, uid: Int, gid: Int, ntHash: String) {
        self.name = name
        self.uid = uid
        self.gid = gid
        self.ntHash = ntHash
    }

    package var description: String { "\(name)" }

    var isValid: Bool {
        uid > 0 && gid > 0 && ntHash.utf8.count == 32 && ExportName.isPlain(ntHash, marks: "")
            && hasValidGroups
    }

    package var hasValidGroups: Bool {
        let all = groups ?? []
        return all.count <= ExportLimits.groups && all.allSatisfy { Self.ids.contains($0) }
    }
}

/// The feature's settings: `counters`, `gateway/NAME`, `export/NAME` and `user/NAME`.
package struct ExportRecords: Hashable, Sendable {
    package struct Counters: Hashable, Sendable, Codable {
        /// At least the Unix time in milliseconds, so that it still grows after a store restore.
        package var revision: Int64 = 0
        package var lastExportID = 0
        package var lastUID = SMBUser.sharedID
    }

    package var counters = Counters()
    /// All three tables are keyed by ``ExportName/key``.
    package var gateways: [String: ExportGateway] = [:]
    package var exports: [String: Export] = [:]
    package var users: [String: SMBUser] = [:]

    package init() {}

    /// Validates the records again, because their values go into files that are read as root.
    package init(_ settings: [String: String]) throws(GD2Error) {
        func decode<Value: Codable & Sendable>(_ key: String, if isValid: (Value) -> Bool)
            throws(GD2Error) -> Value
        {
            try RecordTable<Value>(Feature.exports.name)
                .decode(settings[key, default: ""], at: key, if: isValid)
        }
        for key in settings.keys.sorted() {
            let name = String(key.drop { $0 != "/" }.dropFirst())
            switch key.prefix(while: { $0 != "/" }) {
            case "counters": counters = try decode(key) { (_: Counters) in true }
            case "gateway":
                gateways[name] = try decode(key) { (gateway: ExportGateway) in
                    gateway.name.description == name && gateway.members.allSatisfy(\.isValid)
                }
            case "export":
                exports[name] = try decode(key) { (export: Export) in
                    export.name.key == name && export.hasValidPath
                }
            case "user": users[name] = try decode(key) { (user: SMBUser) in user.isValid }
            default: continue
            }
        }
    }

    package var sortedGateways: [ExportGateway] { gateways.values.sorted { $0.name < $1.name } }

    package func exports(of gateway: ExportGateway) -> [Export] {
        exports.values.filter { $0.gateway == gateway.name }.sorted { $0.name < $1.name }
    }

    package func exports(of volume: Volume) -> [Export] {
        exports.values.filter { volume.allNames.contains($0.volume) }.sorted { $0.name < $1.name }
    }

    package func gateways(on peer: PeerID) -> [ExportGateway] {
        sortedGateways.filter { $0.peers.contains(peer) }
    }

    /// Returns the settings to write to get from `old` to these records. Nil removes a setting.
    package func changes(from old: ExportRecords) throws(GD2Error) -> [String: String?] {
        var changes: [String: String?] = [:]
        func add<Value: Codable & Sendable & Equatable>(
            _ prefix: String, _ new: [String: Value], _ old: [String: Value]
        ) throws(GD2Error) {
            try RecordTable<Value>(Feature.exports.name)
                .add(new, over: old, prefix: prefix, to: &changes)
        }
        try add("", ["counters": counters], ["counters": old.counters])
        try add("gateway/", gateways, old.gateways)
        try add("export/", exports, old.exports)
        try add("user/", users, old.users)
        return changes
    }
}

import FeatureModel
import GlusterModel
import Networks

/// Generates Samba's files. A share's path is a mount that the agent provides, so no path of a
/// volume appears in smb.conf, which cannot quote `%`.
enum SambaConfig {
    /// vfs_fruit(8), for macOS. A list in the administrator's file replaces this one.
    private static let modules = "fruit streams_xattr"

    static func text(_ gateway: GatewayIdentity, _ exports: [Export]) -> String {
        let lines =
            global(gateway, hasGuests: exports.contains(where: \.guest)) + exports.flatMap(section)
        return lines.joined(separator: "\n") + "\n"
    }

    /// The server's SID, which the agent gives to Samba. A user's SID adds a number that depends
    /// only on the user ID (smb.conf(5), `algorithmic rid base`).
    static func sid(_ id: Identifier<ExportGateway>) -> String {
        "S-1-5-21-\(id.high >> 32)-\(id.high & 0xffff_ffff)-\(id.low & 0xffff_ffff)"
    }

    static func accounts(_ users: [SMBUser]) -> [String: String] {
        // The agent disconnects a user whose line changes, so the unused password field repeats
        // the groups. This also works with an older agent.
        func account(_ name: String, _ uid: Int, _ gid: Int, _ groups: [Int] = []) -> String {
            let marker = groups.map { ",\($0)" }.joined()
            return "\(name):x\(marker):\(uid):\(gid)::/:/usr/sbin/nologin\n"
        }
        let noLanmanHash = String(repeating: "X", count: 32)
        return [
            // smbpasswd(5): an ordinary user whose password does not expire.
            "smbpasswd": users.map {
                "\($0.name):\($0.uid):\(noLanmanHash):\($0.ntHash):[UX         ]:LCT-00000001:\n"
            }.joined(),
            "passwd": account(SMBUser.guestName, SMBUser.sharedID, SMBUser.sharedID)
                + users.map { account("\($0.name)", $0.uid, $0.gid, $0.groups ?? []) }.joined(),
            "group": groupFile(users),
        ]
    }

    private static func groupFile(_ users: [SMBUser]) -> String {
        var members: [Int: [String]] = [SMBUser.sharedID: []]
        for user in users {
            for gid in user.groups ?? [] { members[gid, default: []].append("\(user.name)") }
        }
        return members.keys.sorted().map { gid -> String in
            let name = gid == SMBUser.sharedID ? "gd2-smb" : "gd2-smb-\(gid)"
            return "\(name):x:\(gid):\(members[gid, default: []].joined(separator: ","))\n"
        }.joined()
    }

    private static func global(_ gateway: GatewayIdentity, hasGuests: Bool) -> [String] {
        let (run, state) = (GatewayFiles.run(gateway.name), GatewayFiles.samba(gateway.name))
        return [
            "[global]",
            "netbios name = \(gateway.name.description.prefix(15).uppercased())",
            "server role = standalone server",
            "interfaces = \(gateway.address)", "bind interfaces only = yes",
            "smb ports = 445", "disable netbios = yes", "server min protocol = SMB3_00",
            "server multi channel support = no",
            "load printers = no", "disable spoolss = yes", "printcap name = /dev/null",
            "usershare max shares = 0",
            "private dir = \(state)", "state directory = \(state)", "cache directory = \(state)",
            "lock directory = \(run)/samba", "pid directory = \(run)/samba",
            "ncalrpc dir = \(run)/samba/ncalrpc",
            "log file = /var/log/glusterfs/gateway-\(gateway.name).samba.log",
            "passdb backend = smbpasswd:\(run)/private/smbpasswd",
            "map to guest = \(hasGuests ? "bad user" : "never")",
            "restrict anonymous = \(hasGuests ? "0" : "2")",
            "guest account = \(SMBUser.guestName)",
            "vfs objects = \(modules)",
            // Macs must not override the masks below, and existing ._ files must stay accessible.
            "fruit:nfs_aces = no", "fruit:veto_appledouble = no",
            // Samba cannot see changes by NFS and GlusterFS clients, so its clients must not cache.
            "oplocks = no", "durable handles = no",
            // A rebalance locks each file at the end of its migration (dht-rebalance.c,
            // `dht_migrate_file`). Strict locking would fail reads and writes during that time.
            "strict locking = no",
            "create mask = 0664", "directory mask = 2775",
            "include = /etc/gd2/gateways/\(gateway.name).smb.conf",
        ]
    }

    private static func section(_ export: Export) -> [String] {
        let path = "\(GatewayFiles.run(export.gateway))/shares/\(export.id)"
        var lines = [
            "[\(export.name)]", "path = \(path)", "read only = \(export.readOnly ? "yes" : "no")",
            "guest ok = \(export.guest ? "yes" : "no")",
        ]
        if !export.clients.isEmpty {
            lines.append(
                "hosts allow = " + export.clients.flatMap(\.forServers).joined(separator: " "))
        }
        if !export.users.isEmpty {
            lines.append("valid users = " + export.users.map(\.description).joined(separator: " "))
        }
        guard export.previousVersions else { return lines }
        // vfs_shadow_copy2(8). vfs_glusterfs_fuse is not used, because it waits for every mount on
        // the node, including those that hang after a failure.
        return lines + [
            // The agent replaces the modules before shadow_copy2 with the administrator's.
            "vfs objects = \(modules) shadow_copy2",
            "shadow:mountpoint = \(path)", "shadow:snapdir = .snaps",
            "shadow:snapprefix = .*", "shadow:delimiter = _GMT",
            "shadow:format = _GMT_%Y_%m_%d_%H_%M_%S", "shadow:sort = desc",
        ]
    }
}

import FeatureModel
import Networks

/// Generates Samba's files. A share's path is a mount that the agent provides, so no path of a
/// volume appears in smb.conf, which cannot quote `%`.
enum SambaConfig {
    static func text(_ gateway: GatewayIdentity, _ exports: [Export]) -> String {
        let lines = global(gateway) + exports.flatMap(section)
        return lines.joined(separator: "\n") + "\n"
    }

    static func accounts(_ users: [SMBUser]) -> [String: String] {
        func account(_ name: String, _ uid: Int, _ gid: Int) -> String {
            "\(name):x:\(uid):\(gid)::/:/usr/sbin/nologin\n"
        }
        let noLanmanHash = String(repeating: "X", count: 32)
        return [
            // smbpasswd(5): an ordinary user whose password does not expire.
            "smbpasswd": users.map {
                "\($0.name):\($0.uid):\(noLanmanHash):\($0.ntHash):[UX         ]:LCT-00000001:\n"
            }.joined(),
            "passwd": account(SMBUser.guestName, SMBUser.sharedID, SMBUser.sharedID)
                + users.map { account("\($0.name)", $0.uid, $0.gid) }.joined(),
            "group": "gd2-smb:x:\(SMBUser.sharedID):\n",
        ]
    }

    private static func global(_ gateway: GatewayIdentity) -> [String] {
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
            "map to guest = bad user", "guest account = \(SMBUser.guestName)",
            // Samba cannot see changes by NFS and GlusterFS clients, so its clients must not cache.
            "oplocks = no", "durable handles = no",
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
            "vfs objects = shadow_copy2", "shadow:mountpoint = \(path)", "shadow:snapdir = .snaps",
            "shadow:snapprefix = .*", "shadow:delimiter = _GMT",
            "shadow:format = _GMT_%Y_%m_%d_%H_%M_%S", "shadow:sort = desc",
        ]
    }
}

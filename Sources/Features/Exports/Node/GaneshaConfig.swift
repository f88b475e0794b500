import FeatureModel
import GlusterModel
import Networks

/// How NFS-Ganesha reaches a volume. No other code depends on this choice.
enum NFSBackEnd {
    static let package = "nfs-ganesha-gluster"
    static let library = "ganesha/libfsalgluster.so"
    /// Has a wrapper of ``library``, without which Ganesha 6.5 crashes (packaging/ganesha).
    static let directory = "/usr/lib/gd2/ganesha"

    /// ganesha-gluster-config(8). Its file handles contain the volume's ID and the file's GFID, so
    /// they are valid on every node.
    static func block(for export: Export) -> [String] {
        [
            "Name = GLUSTER;", #"Hostname = "127.0.0.1";"#, #"Volume = "\#(export.volume)";"#,
            "Volpath = \(GaneshaConfig.quoted(export.path.description));",
            #"Glfs_Log = "/var/log/glusterfs/gateway-\#(export.gateway).gfapi.log";"#,
        ]
    }
}

/// Generates ganesha.conf (ganesha-core-config(8), ganesha-export-config(8)).
enum GaneshaConfig {
    /// How long a silent client keeps its locks. After an outage of 40 s, TCP's backoff keeps a
    /// client silent for about 52 s. A longer lease would delay new opens after a failover, because
    /// the grace period must be as long (RFC 8881, 8.4.2.1).
    private static let leaseSeconds = 90

    static func text(_ gateway: GatewayIdentity, _ exports: [Export]) -> String {
        // Version 3 needs rpcbind and rpc.statd, which gateways on one node cannot share.
        let core = [
            "Bind_Addr = \(gateway.address.host);", "Protocols = 4;", "Enable_UDP = false;",
            "Enable_NLM = false;", "Enable_RQUOTA = false;", "Clustered = false;",
            "Plugins_Dir = \(quoted(NFSBackEnd.directory));",
            // Ganesha 6 otherwise exits without CAP_SYS_RESOURCE. Ganesha 4.3 logs a warning.
            "Allow_Set_Io_Flusher_Fail = true;",
        ]
        // A client reclaims its state only from a server with the same scope (RFC 8881, 2.10.4).
        let version4 = [
            #"Server_Owner = "gd2-\#(gateway.id)";"#, #"Server_Scope = "gd2-\#(gateway.id)";"#,
            "Lease_Lifetime = \(leaseSeconds);", "Grace_Period = \(leaseSeconds);",
            "Only_Numeric_Owners = true;", "RecoveryBackend = fs;",
            #"RecoveryRoot = "\#(GatewayFiles.run(gateway.name))/private/recovery";"#,
        ]
        let lines =
            block("NFS_CORE_PARAM", core) + block("NFS_KRB5", ["Active_krb5 = false;"])
            + block("NFSv4", version4) + exports.flatMap(block(for:))
        return lines.joined(separator: "\n") + "\n"
    }

    /// config_parsing/conf_lex.l, `DQUOTE`. The parser reads bytes, not characters.
    static func quoted(_ text: String) -> String {
        let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
        let escaped = text.utf8.flatMap { byte -> [UInt8] in
            byte == quote || byte == backslash ? [backslash, byte] : [byte]
        }
        return "\"" + String(decoding: escaped, as: UTF8.self) + "\""
    }

    /// All exports are directly below the root, so that no export depends on another.
    private static func block(for export: Export) -> [String] {
        var lines = [
            "Export_Id = \(export.id);", "Filesystem_Id = \(export.id).1;",
            #"Path = "/\#(export.name)";"#, #"Pseudo = "/\#(export.name)";"#,
            "Protocols = 4;", "Transports = TCP;", "SecType = sys;", "Access_Type = None;",
            "Squash = \(export.rootSquash ? "Root_Squash" : "No_Root_Squash");",
        ]
        if export.requiresReservedPort { lines.append("PrivilegedPort = true;") }
        if !export.clients.isEmpty {
            let clients = export.clients.flatMap(\.forServers).joined(separator: ", ")
            lines += block(
                "CLIENT",
                [
                    "Clients = \(clients);", "Protocols = 4;",
                    "Access_Type = \(export.readOnly ? "RO" : "RW");",
                ])
        }
        return block("EXPORT", lines + block("FSAL", NFSBackEnd.block(for: export)))
    }

    private static func block(_ name: String, _ lines: [String]) -> [String] {
        ["\(name) {"] + lines.map { "    " + $0 } + ["}"]
    }
}

extension Subnet {
    /// The subnet in a form that both servers parse. Ganesha rejects a prefix length of 0.
    var forServers: [String] {
        if length == 0 {
            return address.isIPv4 ? ["0.0.0.0/1", "128.0.0.0/1"] : ["::/1", "8000::/1"]
        }
        return [length == address.bytes.count * 8 ? "\(address)" : description]
    }
}

import Formats

/// Access settings that a brick keeps from its start, even if a later volfile removes them
/// (GlusterFS server-handshake.c, `server_setvolume`).
enum StartupAccess: Hashable, Sendable {
    case plaintext, certificateNames, rejectedAddresses

    static func all(in volfile: Volfile) -> Set<StartupAccess> {
        var found: Set<StartupAccess> = []
        for server in volfile.xlators where server.type == "protocol/server" {
            let keys: [String] = server.options.map(\.key)
            if !["on", "true"].contains(server["transport.socket.ssl-enabled"] ?? "") {
                found.insert(.plaintext)
            } else if keys.contains(where: { $0.hasSuffix(".ssl-allow") }) {
                found.insert(.certificateNames)
            }
            if keys.contains(where: { $0.hasSuffix(".reject") }) {
                found.insert(.rejectedAddresses)
            }
        }
        return found
    }
}

import Formats
import GlusterModel
import GlusterRPC

/// Makes the first client connection to a brick that has two listeners. If both listeners got their
/// first client at the same moment, each would create its own inode table, and so its own locks
/// (glusterfs v10.3, xlators/protocol/server/src/server-handshake.c, `server_setvolume`). The TLS
/// port is therefore not advertised until this handshake completes.
struct FirstSignIn: Sendable {
    /// The socket that serves root the volfiles with the credentials that every brick accepts.
    let localSocket: String

    func run(_ brick: BrickPath, of volume: Volume, port: Int) async -> Bool {
        guard let text = await PmapCall(socket: localSocket).volfile("\(volume.head.volfileName)"),
            let client = try? Volfile(parsing: text).xlators.first(where: {
                $0.type == "protocol/client"
            }), let name = client["username"], let password = client["password"]
        else { return false }
        return await BrickProbe.accepts(
            brick, port: port, credentials: SetVolume.Credentials(name: name, password: password))
    }
}

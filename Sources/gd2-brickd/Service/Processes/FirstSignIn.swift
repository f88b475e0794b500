import Formats
import GlusterModel
import GlusterRPC

/// A client's sign-in with a brick that has two listeners. Each listener would make a table of
/// inodes, and with it of locks, if its first client came at the same moment as the other's
/// (glusterfs v10.3, xlators/protocol/server/src/server-handshake.c, `server_setvolume`). So the
/// port for TLS is told to nobody before this one is through.
struct FirstSignIn: Sendable {
    /// Where root gets volfiles, with the credentials that every brick accepts.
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

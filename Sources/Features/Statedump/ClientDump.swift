import Feature
import GD2Error
import GlusterModel
import StatedumpAPI

/// Asks a program that uses gfapi, such as QEMU or Samba, through the node that it has its volfile
/// from. FUSE clients ignore that (GlusterFS glusterfsd-mgmt.c, `mgmt_cbk_event`).
struct ClientDump: Sendable, Codable {
    var volume: VolumeID
    var client: VolStatedumpReq.Client

    private static let question = NodeAction<ClientDump, Bool>("statedump.client")

    static let handler = NodeHandler(question) { wish, node throws(GD2Error) in
        try await node.dumpClient(
            of: node.knownVolume(wish.volume), at: wish.client.host, pid: wish.client.pid)
    }

    static func ask(_ client: VolStatedumpReq.Client, of volume: Volume, _ core: any VolumeCore)
        async throws -> StatedumpInfo
    {
        let answers = try await core.perform(
            question, ClientDump(volume: volume.id, client: client), on: core.allPeers())
        guard answers.values.contains(where: { (try? $0.get()) == true }) else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) has no client at \(client.host): use its address from "
                    + "glustercli volume status \(volume.name) connections"
            )
        }
        return StatedumpInfo(
            node: client.host, process: "\(client.pid)",
            message:
                "asked to write into \(StatedumpQuestion.folder); a FUSE client needs kill -USR1")
    }
}

import BrickAPI
import FoundationEssentials
import GD2Error
import SwiftProtobuf

/// Data on this node that its store does not describe. A probe token lets other nodes add this node
/// without confirmation, so the token is refused while such data exists. Only gd2-brickd can read
/// the data.
enum LeftoverData {
    /// The part of `FormerVolume` that matters here.
    private struct Former: Decodable { var name: String }
    /// The part of `LegacyNode` that matters here.
    private struct Glusterd: Decodable { var volumes: [String: VolumeCopy] }
    /// `digest` is nil for a directory that does not define a volume.
    private struct VolumeCopy: Decodable { var digest: String? }

    static func checkNone(_ bricks: BrickRelay) async throws {
        try checkNone(
            former: await ask("former.list", bricks),
            glusterd: await ask("glusterd-import.node", bricks))
    }

    /// Takes gd2-brickd's responses, in JSON.
    static func checkNone(former: Data, glusterd: Data) throws {
        let copies = try JSONDecoder().decode(Glusterd.self, from: glusterd).volumes.values
        let hasGlusterdVolumes = copies.contains { $0.digest != nil }
        let hasFormerBricks = try !JSONDecoder().decode([Former].self, from: former).isEmpty
        guard hasGlusterdVolumes || hasFormerBricks else { return }
        let data = hasGlusterdVolumes ? "glusterd volumes" : "bricks left over from earlier volumes"
        throw GD2Error(
            .conflict,
            "cannot add the new node: it has \(data), and only empty nodes can be added with the "
                + "secret in the probe-token file. To add it anyway, use a join token "
                + "(glustercli peer token create), or get a pairing code by running glustercli "
                + "peer pair on the new node",
            because: .inUse)
    }

    private static func ask(_ query: String, _ bricks: BrickRelay) async throws -> Data {
        var request = Gd2_Brick_V1_AskRequest()
        request.question = query
        request.argument = Data("true".utf8)
        let cause: String
        do {
            // Both queries must fit into the caller's timeout.
            let bytes = try await bricks.callOwn(
                BrickMethod.ask, request.serializedBytes(), timeout: Limits.nodeCall / 3)
            let reply = try Gd2_Brick_V1_AskReply(serializedBytes: bytes)
            if !reply.unknown, reply.error.isEmpty { return reply.answer }
            cause = reply.unknown ? "gd2-brickd is too old for this check; upgrade it" : reply.error
        } catch {
            cause = "\(error)"
        }
        throw GD2Error(
            .unavailable,
            "cannot check the new node for existing bricks: \(cause); "
                + "run systemctl status gd2-brickd on that node",
            because: .busy)
    }
}

import Feature
import GD2Error
import GlusterModel

/// What the bricks of a volume are asked: by the debug/io-stats xlator, which each of them has.
enum BrickQuestion {
    static let ask = NodeAction<IOStatsRequest, [IOStatsAnswer]>("profile.ask")

    static let handler = NodeHandler(ask) { request, node throws(GD2Error) in
        let volume = try await node.knownVolume(request.volume)
        let bricks = volume.bricks(of: node.peer).filter {
            request.brick == nil || request.brick == $0.index
        }
        return await withTaskGroup(of: IOStatsAnswer.self) { group in
            for brick in bricks {
                group.addTask {
                    do throws(GD2Error) {
                        let values = try await node.callBrick(
                            brick, of: volume, operation: translatorInfo, input: request.input)
                        return IOStatsAnswer(brick: brick.index, values: values)
                    } catch { return IOStatsAnswer(brick: brick.index, message: error.message) }
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
    }

    /// GLUSTERD_BRICK_XLATOR_INFO of GlusterFS's rpc/rpc-lib/src/protocol-common.h.
    private static let translatorInfo: UInt32 = 2
}

struct IOStatsRequest: Codable, Sendable {
    var volume: VolumeID
    /// The index of one brick; nil: all of the node.
    var brick: Int?
    var input: [String: String]
}

struct IOStatsAnswer: Codable, Sendable {
    var brick: Int
    var values: [String: String]?
    /// Why there are none.
    var message: String?
}

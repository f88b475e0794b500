import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension NodePart {
    static let profile = NodePart(handlers: [ProfileHandlers.ioStats])
}

enum ProfileHandlers {
    static let ioStats = NodeHandler(ProfileCalls.ioStats) { request, node throws(GD2Error) in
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

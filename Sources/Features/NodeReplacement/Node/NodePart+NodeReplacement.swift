import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

extension NodePart {
    static let nodeReplacement = NodePart(handlers: [
        EmptySharedBrick.handler,
        NodeHandler(NodeReplacementCalls.identify) { brick, node throws(GD2Error) in
            try await identify(brick, on: node)
        },
    ])

    private static func identify(_ brick: Brick, on node: any NodeTools) async throws(GD2Error)
        -> [UInt8]
    {
        guard await node.brickPaths().contains(brick.path) else {
            throw GD2Error(.unavailable, "gd2-brickd has not loaded the cluster's volumes yet")
        }
        // An unmounted brick would look lost. On a new disk, there is nothing to mount.
        if let space = DeviceSpace(of: brick) {
            await attempt("mount", space.directory) {
                try await space.provider(on: node).mount(space)
            }
        }
        let found: [UInt8]?? = await blocking(within: .seconds(3)) { () -> [UInt8]? in
            // gd2-brickd's `BrickDirectory` writes this xattr.
            let id = Xattrs("\(brick.path)/.glusterfs").read("trusted.gd2.brick", atMost: 64)
            if let id { return id }
            return [ENOENT, ENODATA, ENOTSUP].contains(errno) ? [] : nil
        }
        guard let id = found ?? nil else {
            throw GD2Error(.conflict, "the directory is unreadable; check or unmount its disk")
        }
        return id
    }
}

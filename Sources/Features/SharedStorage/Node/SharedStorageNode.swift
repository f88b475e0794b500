import EventLoops
import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Logging
import NIOCore

extension NodePart {
    static let sharedStorage = NodePart(
        handlers: SharedStorageHandlers.all, reconcilers: [SharedStorageMount.reconciler],
        observer: SharedStorageMount())
}

enum SharedStorageHandlers {
    static let all = [brickPath, prepare, mount]

    /// A node without bricks may see the volume start slightly later than the nodes with bricks.
    private static let (polls, poll) = (60, Duration.milliseconds(50))

    private static let brickPath = NodeHandler(SharedStorageCalls.brickPath) {
        _, node throws(GD2Error) in brick(of: node)
    }

    private static let prepare = NodeHandler(SharedStorageCalls.prepare) {
        _, node throws(GD2Error) in
        let path = brick(of: node)
        let bricks = await node.brickPaths().map { "\($0)/" }
        guard !bricks.contains(where: { $0.hasPrefix(path + "/") }) else {
            throw GD2Error(.conflict, "\(path) is in use by another volume")
        }
        let suffix = "old-\(Int(Date.now.timeIntervalSince1970))"
        let result = await blocking(within: .seconds(8)) {
            Result { () throws(GD2Error) in try setAside(path, as: suffix) }
        }
        guard let result else { throw GD2Error(.unavailable, "timed out reading \(path)") }
        try result.get()
        return true
    }

    private static let mount = NodeHandler(SharedStorageCalls.mount) { id, node throws(GD2Error) in
        try await waitUntilStarted(id, on: node)
        try await SharedStorageMount.mount(on: node)
        return true
    }

    private static func waitUntilStarted(
        _ id: VolumeID, on node: any NodeTools, clock: ServiceClock = .system
    ) async throws(GD2Error) {
        for _ in 0..<polls {
            if let volume = await node.volume(id), volume.isSharedStorage,
                volume.head.state == .started
            {
                return
            }
            try? await clock.sleep(poll)
        }
        throw GD2Error(.unavailable, "the volume is not yet started on this node")
    }

    /// glusterd erases the directory (glusterd-op-sm.c, `glusterd_set_shared_storage`). This keeps
    /// the files under another name. A directory with a volume ID is left in place.
    static func setAside(_ path: String, as suffix: String) throws(GD2Error) {
        if Xattrs(path).has("trusted.glusterfs.volume-id") { return }
        let code = errno
        if code == ENOENT { return }
        guard code == ENODATA else {
            throw GD2Error(.unavailable, "\(FileError(path, "getxattr", code))")
        }
        guard directoryEntries(path)?.isEmpty == false else { return }
        let kept = "\(path).\(suffix)"
        guard rename(path, kept) == 0 else {
            throw GD2Error(.unavailable, "\(FileError(path, "rename", errno))")
        }
        let log = Logger(label: "shared-storage")
        log.notice("moved old shared storage files", metadata: ["path": "\(kept)"])
    }

    private static func brick(of node: any NodeTools) -> String {
        node.directories.gluster + "/ss_brick"
    }
}

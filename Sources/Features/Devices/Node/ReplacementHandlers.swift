import Disks
import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// The node's side of ``ReplacementCalls``.
enum ReplacementHandlers {
    static let all = [
        NodeHandler(ReplacementCalls.examine) { bricks, _ throws(GD2Error) in
            var found: [BrickPresence] = []
            for item in bricks {
                found.append(try await onDisk("\(item.brick.path)") { presence(of: item) })
            }
            return found
        },
        NodeHandler(ReplacementCalls.mountPoint) { path, node throws(GD2Error) in
            let _: Bool = try await onDisk(path) { access(path + "/.", W_OK) == 0 ? true : nil }
            // access(2) succeeds on a dead disk that is still mounted.
            let target = ProbeTarget(directory: path, mount: DiskMounts().containing(path))
            let state = await DiskProbes.system.confirmedState(of: target)
            if let problem = state.problem { throw unusable(path, problem) }
            return try await DirectoryFileSystem(of: path, node).mount
        },
        NodeHandler(ReplacementCalls.makeParents) { paths, node throws(GD2Error) in
            let own = Set(await node.brickPaths())
            var parents: Set<String> = []
            for path in paths {
                guard own.contains(path) else {
                    throw GD2Error(.notFound, "\(path) is not a brick of this node")
                }
                let names: [Substring] = "\(path)".split(separator: "/")
                parents.insert("/" + names.dropLast().joined(separator: "/"))
            }
            try await node.output(of: "/bin/mkdir", ["-p"] + parents.sorted())
            return true
        },
    ]

    /// A dead disk may hang.
    private static let diskWait = TimeAmount.seconds(3)

    /// Returns nil and sets `errno` if the disk cannot be read.
    static func presence(of item: VolumeBrick) -> BrickPresence? {
        let path = "\(item.brick.path)"
        let space = DeviceSpace(of: item.brick)
        if let id = Xattrs(path).read("trusted.glusterfs.volume-id", atMost: 64) {
            return id == item.volume.bytes ? BrickPresence.present : BrickPresence.foreign
        }
        let code = errno
        if code == ENOENT {
            guard let space else { return .blank }
            // On btrfs, the brick's own directory is the storage.
            let isGone = space.kind == .btrfs || FileStatus(space.directory) == nil
            return isGone ? .unprovisioned : .blank
        }
        guard code == ENODATA, let names = directoryEntries(path) else { return nil }
        if names.contains(where: { $0 != "lost+found" }) { return .foreign }
        if space?.kind == .btrfs, !Subvolume(path).isThere { return .unprovisioned }
        return .blank
    }

    /// `body` returns nil and sets `errno` to report an error.
    private static func onDisk<Value: Sendable>(
        _ path: String, _ body: @escaping @Sendable () -> Value?
    ) async throws(GD2Error) -> Value {
        let result: (Value?, Int32)? = await blocking(within: diskWait) { (body(), errno) }
        if let value = result?.0 { return value }
        let cause: String = result.map { String(cString: strerror($0.1)) } ?? "timed out"
        throw unusable(path, cause)
    }

    private static func unusable(_ path: String, _ cause: String) -> GD2Error {
        GD2Error(
            .conflict,
            "\(path) is unusable (\(cause)); unmount the failed disk and mount the new disk first")
    }
}

import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

enum BlockHandlers {
    /// Images may share the root directory with any number of other files.
    private static let namesMax = 10_000

    static let all = [
        NodeHandler(BlockCalls.ready) { format, node throws(GD2Error) in
            if let program = format.command?.first, access(program, X_OK) != 0 {
                throw GD2Error(
                    .unavailable, "\(program) not found; install xfsprogs and e2fsprogs")
            }
            return node.peer
        },
        NodeHandler(BlockCalls.isEmpty) { id, node throws(GD2Error) in
            try await node.run(BlockCalls.isEmpty, id, on: mount(of: node.knownVolume(id)))
        },
        NodeHandler(BlockCalls.images) { id, node throws(GD2Error) in
            let roots = try await node.knownVolume(id).bricks(of: node.peer).map { "\($0.path)" }
            let names = await blocking(within: .seconds(3)) {
                roots.flatMap { images(in: $0, of: id) }
            }
            guard let names else { throw GD2Error(.unavailable, "timed out reading a brick") }
            return names
        },
    ]

    static let listing = MountedWork(BlockCalls.isEmpty) { _, root throws(GD2Error) in
        directoryEntries(root)?.isEmpty == true
    }

    static func mount(of volume: Volume) -> ClientMount {
        ClientMount(
            volfileID: "\(volume.head.volfileName)", clientPID: 0,
            logName: "block-mount-\(volume.name)")
    }

    private static func images(in root: String, of volume: VolumeID) -> [String] {
        (directoryEntries(root) ?? []).prefix(namesMax).filter { name in
            Xattrs("\(root)/\(name)", followsLinks: false).read(ImageFile.mark, atMost: 64)
                == Array("\(volume)".utf8) && !name.hasPrefix(".")
        }
    }
}

import Feature
import FeatureModel
import GD2Error
import GlusterModel
import HostSystem

extension NodePart {
    static let locks = NodePart(handlers: [LockHandlers.clear], mounted: [LockHandlers.work])
}

enum LockHandlers {
    static let clear = NodeHandler(LockCalls.clear) { spec, node throws(GD2Error) in
        let volume = try await node.knownVolume(spec.volume)
        // Disable healing, which would block on the lock that is being cleared.
        let mount = ClientMount(
            volfileID: "\(volume.head.volfileName)", clientPID: 0,
            logName: "\(volume.name)-clearlocks-mnt",
            options: ["data", "metadata", "entry"].map {
                "--xlator-option=*replicate*.\($0)-self-heal=off"
            })
        return try await node.run(LockCalls.clear, spec, on: mount)
    }

    static let work = MountedWork(LockCalls.clear) { spec, directory throws(GD2Error) in
        let file = Xattrs(try spec.path.place(below: directory), followsLinks: false)
        let value = file.read(spec.attribute, atMost: 64 << 10)
        guard let value else { throw spec.path.failure() }
        return value.split { $0 == 0 || $0 == UInt8(ascii: "\n") }.map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}

import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// Handles the ``RootCalls`` that go through a private mount.
enum RootMountHandlers {
    static let all = [
        NodeHandler(RootCalls.setLayoutMounted) { outage, node throws(GD2Error) in
            let volume = try await RootHandlers.singleSetVolume(outage.volume, node)
            return try await node.run(
                RootCalls.setLayoutMounted, outage, on: outage.mount(of: volume))
        },
        NodeHandler(RootCalls.touch) { outage, node throws(GD2Error) in
            try await node.run(
                RootCalls.touch, outage, on: outage.mount(of: node.knownVolume(outage.volume)))
        },
        NodeHandler(RootCalls.lookUpTop) { outage, node throws(GD2Error) in
            var mount = try await outage.mount(of: node.knownVolume(outage.volume))
            // FUSE, md-cache and DHT each default to READDIRP, which stats every file in the root.
            mount.options += [
                "--use-readdirp=no", "--xlator-option=*-md-cache.force-readdirp=no",
                "--xlator-option=*-dht.use-readdirp=no",
                "--xlator-option=*-md-cache.md-cache-timeout=0", "--entry-timeout=86400",
            ]
            return try await node.run(RootCalls.lookUpTop, outage, on: mount)
        },
    ]

    static let work = [
        MountedWork(RootCalls.setLayoutMounted) { _, root throws(GD2Error) in
            guard Xattrs(root).set(RootHandlers.layoutAttribute, to: RootHandlers.wholeRange) else {
                throw GD2Error(.unavailable, String(cString: strerror(errno)))
            }
            return true
        },
        MountedWork(RootCalls.touch) { _, root throws(GD2Error) in
            guard utimes(root, nil) == 0 else {
                throw GD2Error(.unavailable, String(cString: strerror(errno)))
            }
            return true
        },
        MountedWork(RootCalls.lookUpTop) { _, root throws(GD2Error) in
            guard let directory = DirectoryReader(root) else {
                throw GD2Error(.unavailable, String(cString: strerror(errno)))
            }
            for entry in directory where entry.type == DT_DIR || entry.type == DT_UNKNOWN {
                _ = faccessat(directory.descriptor, entry.name + [0], F_OK, 0)
            }
            return true
        },
    ]
}

extension Outage {
    /// A mount waits 10 s for a brick that does not respond (afr-common.c,
    /// `__afr_launch_notify_timer`), so this one sends those connections to a closed port.
    func mount(of volume: Volume) -> ClientMount {
        let name = volume.head.volfileName
        let options = bricks.flatMap { index in
            ["remote-host=localhost", "remote-port=1"].map {
                "--xlator-option=\(name)-client-\(index).\($0)"
            }
        }
        // `GF_CLIENT_PID_NO_ROOT_SQUASH`. A negative PID is also exempt from `features.read-only`.
        return ClientMount(
            volfileID: "\(name)", clientPID: -4, logName: "layout-mount-\(name)", options: options)
    }
}

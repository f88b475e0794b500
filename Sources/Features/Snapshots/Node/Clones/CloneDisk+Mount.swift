import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension CloneDisk {
    private var device: String { "/dev/\(group)/\(volume)" }
    var isMounted: Bool { BrickDisk.Mount(at: directory) != nil }

    func make(from copy: String, _ node: any NodeTools) async throws(GD2Error) {
        let group = VolumeGroup(group, on: node)
        if try await group.volumes()[volume] == nil {
            try await group.clone(String(copy.split(separator: "/").last ?? ""), as: volume)
        }
        try await mount(node)
    }

    func mount(_ node: any NodeTools) async throws(GD2Error) {
        if isMounted { return }
        try await VolumeGroup(group, on: node).setActive(true, volume)
        let type = try await node.output(of: "/sbin/blkid", ["-o", "value", "-s", "TYPE", device])
        // Without `nouuid`, XFS refuses to mount two file systems with the same UUID (xfs(5)).
        let options = type.contains("xfs") ? "noatime,nouuid" : "noatime"
        try await node.output(of: "/bin/mkdir", ["-p", directory])
        try await node.output(of: "/bin/mount", ["-o", options, device, directory])
    }

    /// Also succeeds if the thin volume does not exist.
    func remove(_ node: any NodeTools) async throws(GD2Error) {
        if isMounted { try await node.unmount(directory) }
        try await VolumeGroup(group, on: node).remove(volume)
        _ = try? await node.output(of: "/bin/rmdir", [directory])
    }
}

/// Mounts the disks of clones after a reboot.
struct CloneMounts: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "clone-mounts", summary: "Mounts the bricks of clones.",
            includesStopped: true, where: { self.isNeeded(by: $0) },
            run: { try await self.run(for: $0, on: $1) })
    }

    func isNeeded(by volume: Volume) -> Bool {
        volume.topology.bricks.contains {
            CloneDisk(of: $0.path) != nil || CloneDataset(of: $0.path) != nil
        }
    }

    func run(for volume: Volume, on node: any NodeTools) async throws(GD2Error) {
        let resetting = volume.head.resetting ?? []
        try await volume.bricks(of: node.peer).filter { !resetting.contains($0.index) }.tryEach {
            try await CloneDisk(of: $0.path)?.mount(node)
            try await CloneDataset(of: $0.path)?.mount(node)
        }
    }
}

import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// A copy that is a thin snapshot of the brick's disk, in the same pool (lvmthin(7)). LVM briefly
/// freezes the file system to take the snapshot, and leaves the snapshot inactive.
struct ThinCopy: BrickCopy {
    private let disk: BrickDisk
    private let brick: Brick
    private let name: String
    private let node: any NodeTools
    private let group: VolumeGroup

    init(
        of brick: Brick, _ snapshot: VolumeID, on disk: BrickDisk, node: any NodeTools
    ) {
        self.disk = disk
        self.brick = brick
        self.node = node
        group = VolumeGroup(disk.group, on: node)
        name = disk.copy ?? brick.copyLabel(of: snapshot)
    }

    func execute(_ work: CopyWork) async throws(GD2Error) {
        do {
            switch work {
            case .take: try await take()
            case .remove: try await group.remove(name)
            case .exchange(let restore): try await exchange(aside(restore))
            case .exchangeBack(let restore): try await exchangeBack(aside(restore))
            case .drop(let restore): try await group.remove(aside(restore))
            }
        } catch { throw GD2Error(error.code, "brick \(brick.path): \(error.message)") }
    }

    private func take() async throws(GD2Error) {
        do {
            try await group.snapshot(disk.volume, as: name)
        } catch {
            // An interrupted run may already have taken the snapshot. Clients are waiting, so check
            // for that only after a failure.
            guard let volumes = try? await volumes(), volumes.contains(name) else { throw error }
        }
    }

    // MARK: Restore

    /// Returns the temporary name of the replaced volume, used until the restore is committed.
    private func aside(_ restore: VolumeID) -> String { "gd2-before-\(restore)-\(brick.index)" }

    private func exchange(_ aside: String) async throws(GD2Error) {
        var volumes = try await volumes()
        if !volumes.contains(aside) {
            guard volumes.contains(name) else {
                throw GD2Error(.notFound, "LVM snapshot \(disk.group)/\(name) is missing")
            }
            try await unmount()
            try await group.rename(disk.volume, to: aside)
            volumes.remove(disk.volume)
        }
        // Both file systems have the same UUID, so only one may be active, even after a reboot.
        try await group.setActivationSkip(true, aside)
        try await group.setActive(false, aside)
        if !volumes.contains(disk.volume) {
            try await group.clone(name, as: disk.volume)
        }
        try await mount()
    }

    private func exchangeBack(_ aside: String) async throws(GD2Error) {
        if try await volumes().contains(aside) {
            try await unmount()
            try await group.remove(disk.volume)
            try await group.setActivationSkip(false, aside)
            try await group.rename(aside, to: disk.volume)
        }
        try await mount()
    }

    private func volumes() async throws(GD2Error) -> Set<String> {
        Set(try await group.volumes().keys)
    }

    private var isMounted: Bool { BrickDisk.Mount(at: disk.mount.directory) != nil }

    private func unmount() async throws(GD2Error) {
        guard isMounted else { return }
        try await node.unmount(disk.mount.directory)
    }

    private func mount() async throws(GD2Error) {
        if isMounted { return }
        try await group.setActive(true, disk.volume)
        do {
            try await node.output(
                of: "/bin/mount",
                [
                    "-t", disk.mount.type, "-o", disk.mount.options, group.device(of: disk.volume),
                    disk.mount.directory,
                ])
        } catch {
            // systemd may have mounted it when the device appeared (systemd.mount(5)).
            guard isMounted else { throw error }
        }
    }
}

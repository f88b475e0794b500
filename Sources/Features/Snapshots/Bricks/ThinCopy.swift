import GD2Error
import GlusterModel

/// A copy that is a thin snapshot of the brick's disk, in the same pool (lvmthin(7)). LVM stops the
/// file system for the moment of the copy, and does not activate copies.
struct ThinCopy: BrickCopy {
    private let disk: ThinDisk
    private let brick: Brick
    private let name: String
    private let programs: DiskPrograms

    /// Tells it from what others make in the group.
    static func name(of brick: Brick, _ snapshot: VolumeID) -> String {
        "gd2-\(snapshot)-\(brick.index)"
    }

    init(
        of brick: Brick, _ snapshot: VolumeID, on disk: ThinDisk, programs: DiskPrograms
    ) {
        self.disk = disk
        self.brick = brick
        self.programs = programs
        name = disk.copy ?? Self.name(of: brick, snapshot)
    }

    func carryOut(_ work: CopyWork) async throws(GD2Error) {
        do {
            switch work {
            case .take: try await take()
            case .remove: try await remove(name)
            case .exchange(let restore): try await exchange(aside(restore))
            case .exchangeBack(let restore): try await exchangeBack(aside(restore))
            case .drop(let restore): try await remove(aside(restore))
            }
        } catch { throw GD2Error(error.code, "brick \(brick.path): \(error.message)") }
    }

    private func take() async throws(GD2Error) {
        do {
            try await programs.run(
                "/sbin/lvcreate", "--yes", "--snapshot", "--name", name, disk.name)
        } catch {
            // It was made by a run that did not end. Clients wait, so this is not asked before.
            guard let volumes = try? await volumes(), volumes.contains(name) else { throw error }
        }
    }

    /// Succeeds too when it is gone already.
    private func remove(_ name: String) async throws(GD2Error) {
        try await programs.run(
            "/sbin/lvremove", "--yes", "--select", "lv_name=\(name) && vg_name=\(disk.group)")
    }

    // MARK: Restore

    /// Its name while it waits until the restore is sure.
    private func aside(_ restore: VolumeID) -> String { "gd2-before-\(restore)-\(brick.index)" }

    private func exchange(_ aside: String) async throws(GD2Error) {
        var volumes = try await volumes()
        if !volumes.contains(aside) {
            guard volumes.contains(name) else {
                throw GD2Error(.notFound, "its copy \(disk.group)/\(name) is gone")
            }
            try await unmount()
            try await programs.run("/sbin/lvrename", disk.group, disk.volume, aside)
            volumes.remove(disk.volume)
        }
        // Both file systems have the same UUID: after a reboot, too, only one may be there.
        try await programs.run(
            "/sbin/lvchange", "--setactivationskip", "y", "\(disk.group)/\(aside)")
        try await programs.run("/sbin/lvchange", "--activate", "n", "\(disk.group)/\(aside)")
        if !volumes.contains(disk.volume) {
            try await programs.run(
                "/sbin/lvcreate", "--yes", "--snapshot", "--setactivationskip", "n",
                "--name", disk.volume, "\(disk.group)/\(name)")
        }
        try await mount()
    }

    private func exchangeBack(_ aside: String) async throws(GD2Error) {
        if try await volumes().contains(aside) {
            try await unmount()
            try await remove(disk.volume)
            try await programs.run(
                "/sbin/lvchange", "--setactivationskip", "n", "\(disk.group)/\(aside)")
            try await programs.run("/sbin/lvrename", disk.group, aside, disk.volume)
        }
        try await mount()
    }

    private func volumes() async throws(GD2Error) -> Set<String> {
        Set(try await programs.volumes().filter { $0.group == disk.group }.map(\.name))
    }

    private var isMounted: Bool { ThinDisk.Mount(at: disk.mount.folder) != nil }

    private func unmount() async throws(GD2Error) {
        guard isMounted else { return }
        try await programs.run("/bin/umount", disk.mount.folder)
    }

    private func mount() async throws(GD2Error) {
        if isMounted { return }
        try await programs.run("/sbin/lvchange", "--activate", "y", disk.name)
        do {
            try await programs.run(
                "/bin/mount", "-t", disk.mount.type, "-o", disk.mount.options,
                "/dev/\(disk.name)", disk.mount.folder)
        } catch {
            // systemd may have mounted it as its device came (systemd.mount(5)).
            guard isMounted else { throw error }
        }
    }
}

import Disks
import Feature
import GD2Error
import GlusterModel

/// A directory on btrfs. Each brick is a subvolume with a size limit (btrfs-qgroup(8)).
struct QuotaGroups: DeviceProvider {
    let node: any NodeTools

    func make(_ space: DeviceSpace) async throws(GD2Error) {
        try await Btrfs(on: node).create(space.brick)
        try await fit(space)
    }

    func fit(_ space: DeviceSpace) async throws(GD2Error) {
        try await Btrfs(on: node).limit(space.brick, to: space.bytes)
    }

    func remove(_ space: DeviceSpace) async throws(GD2Error) {
        try await Btrfs(on: node).remove(space.brick, from: space.device)
    }
}

/// A directory on XFS. Each brick is a subdirectory with a project quota (xfs_quota(8)).
struct ProjectQuota: DeviceProvider {
    let node: any NodeTools

    func make(_ space: DeviceSpace) async throws(GD2Error) {
        try await run("/bin/mkdir", "-p", space.brick)
        try await XFS(on: node).assign(space.directory, to: project(space), in: mountPoint(space))
        try await fit(space)
    }

    func fit(_ space: DeviceSpace) async throws(GD2Error) {
        let output = try await XFS(on: node).limit(
            project(space), to: space.bytes, in: mountPoint(space))
        // A directory with a limit reports the limit as its size.
        guard await DirectoryFacts.of(space.directory)?.bytes == space.bytes else {
            throw GD2Error(
                .unavailable,
                "the quota on \(space.directory) did not take effect; check that \(space.device) "
                    + "is mounted with prjquota\(output.isEmpty ? "" : " (\(output))")"
            )
        }
    }

    func remove(_ space: DeviceSpace) async throws(GD2Error) {
        try await run("/bin/rm", "-rf", "--one-file-system", space.directory)
        _ = try await XFS(on: node).limit(project(space), to: 0, in: mountPoint(space))
    }

    /// The project ID is the number in the directory's name.
    private func project(_ space: DeviceSpace) -> String {
        String(space.directory.split(separator: "-").last ?? "")
    }

    private func mountPoint(_ space: DeviceSpace) async throws(GD2Error) -> String {
        try await DirectoryFileSystem(of: space.device, node).mount
    }
}

/// Any directory. Each brick is a sparse XFS image that is mounted next to its file.
struct LoopFiles: DeviceProvider {
    let node: any NodeTools

    private func image(_ space: DeviceSpace) -> String { space.directory + ".img" }

    func make(_ space: DeviceSpace) async throws(GD2Error) {
        try await run("/usr/bin/truncate", "--size", ">\(space.bytes)", image(space))
        try await run("/bin/chmod", "600", image(space))
        try await XFS(on: node).formatIfBlank(image(space))
        try await run("/bin/mkdir", "-p", space.directory)
        try await mount(space)
        try await run("/bin/mkdir", "-p", space.brick)
    }

    func mount(_ space: DeviceSpace) async throws(GD2Error) {
        if space.isMounted { return }
        try await run(
            "/bin/mount", "-t", "xfs", "-o", "loop,noatime,discard", image(space), space.directory)
    }

    func fit(_ space: DeviceSpace) async throws(GD2Error) {
        try await run("/usr/bin/truncate", "--no-create", "--size", ">\(space.bytes)", image(space))
        let loop = try await run("/bin/findmnt", "-n", "-o", "SOURCE", "-M", space.directory)
        try await run("/sbin/losetup", "--set-capacity", loop.filter { !$0.isWhitespace })
        try await XFS(on: node).grow(space.directory)
    }

    func close(_ space: DeviceSpace) async throws(GD2Error) { try await unmount(space) }

    func remove(_ space: DeviceSpace) async throws(GD2Error) {
        try await unmount(space)
        try await run("/bin/rm", "-f", image(space))
        try await removeDirectory(of: space)
    }
}

import Feature
import GD2Error
import Glibc
import GlusterModel
import SystemCalls

/// A folder on btrfs; each brick is a subvolume with a limit (btrfs-qgroup(8)).
struct QuotaGroups: Provider {
    let node: any NodeTools

    func make(_ space: Space) async throws(GD2Error) {
        if logged("access", space.brick, access(space.brick, F_OK)) != 0 {
            try await run("/bin/btrfs", "subvolume", "create", space.brick)
        }
        try await fit(space)
    }

    func fit(_ space: Space) async throws(GD2Error) {
        try await run("/bin/btrfs", "qgroup", "limit", "\(space.bytes)", space.brick)
    }

    func remove(_ space: Space) async throws(GD2Error) {
        guard logged("access", space.brick, access(space.brick, F_OK)) == 0 else { return }
        // It fails only where somebody has turned quotas off.
        _ = try? await run("/bin/btrfs", "qgroup", "limit", "none", space.brick)
        try await run("/bin/btrfs", "subvolume", "delete", space.brick)
        // Linux keeps a subvolume's group until it has freed its blocks, or for good. So this
        // removes those of earlier bricks.
        _ = try? await run("/bin/btrfs", "qgroup", "clear-stale", space.device)
    }
}

/// A folder on XFS; each brick is a directory with a project quota (xfs_quota(8)).
struct ProjectQuota: Provider {
    let node: any NodeTools

    func make(_ space: Space) async throws(GD2Error) {
        try await run("/bin/mkdir", "-p", space.brick)
        try await quota("project -s -p \(space.folder) \(project(space))", space)
        try await fit(space)
    }

    func fit(_ space: Space) async throws(GD2Error) {
        let said = try await quota("limit -p bhard=\(space.bytes) \(project(space))", space)
        // xfs_quota ends with 0 whatever happens. A directory with a limit shows that as its size.
        guard await FolderState.of(space.folder)?.bytes == space.bytes else {
            throw GD2Error(
                .unavailable,
                "\(space.folder) got no limit: is \(space.device) mounted with prjquota? \(said)")
        }
    }

    func remove(_ space: Space) async throws(GD2Error) {
        try await run("/bin/rm", "-rf", "--one-file-system", space.folder)
        try await quota("limit -p bhard=0 \(project(space))", space)
    }

    /// The number in the name of its folder.
    private func project(_ space: Space) -> String {
        String(space.folder.split(separator: "-").last ?? "")
    }

    @discardableResult
    private func quota(_ command: String, _ space: Space) async throws(GD2Error) -> String {
        let mount = try await FileSystem(of: space.device, node).mount
        return try await node.runChecked("/usr/sbin/xfs_quota", ["-x", "-c", command, mount])
            .transcript
    }
}

/// Any folder; each brick is a sparse file with XFS, mounted beside it.
struct LoopFiles: Provider {
    let node: any NodeTools

    private func image(_ space: Space) -> String { space.folder + ".img" }

    func make(_ space: Space) async throws(GD2Error) {
        try await run("/usr/bin/truncate", "--size", ">\(space.bytes)", image(space))
        try await run("/bin/chmod", "600", image(space))
        try await format(image(space))
        try await run("/bin/mkdir", "-p", space.folder)
        try await mount(space)
        try await run("/bin/mkdir", "-p", space.brick)
    }

    func mount(_ space: Space) async throws(GD2Error) {
        if space.isMounted { return }
        try await run(
            "/bin/mount", "-t", "xfs", "-o", "loop,noatime,discard", image(space), space.folder)
    }

    func fit(_ space: Space) async throws(GD2Error) {
        try await run("/usr/bin/truncate", "--no-create", "--size", ">\(space.bytes)", image(space))
        let loop = try await run("/bin/findmnt", "-n", "-o", "SOURCE", "-M", space.folder)
        try await run("/sbin/losetup", "--set-capacity", loop.filter { !$0.isWhitespace })
        try await run("/usr/sbin/xfs_growfs", space.folder)
    }

    func close(_ space: Space) async throws(GD2Error) { try await unmount(space) }

    func remove(_ space: Space) async throws(GD2Error) {
        try await unmount(space)
        try await run("/bin/rm", "-f", image(space))
        try await removeFolder(of: space)
    }
}

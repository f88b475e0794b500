import Testing

/// Programs are run through `HelperProgram`, or through `CapturedProgram` if they must run outside
/// the sandbox. Both set a deadline and the C locale. Disk tools are run only by their drivers.
/// Extended attributes and directories are accessed through `Xattrs` and `DirectoryReader`.
@Suite struct ChildProcessTests {
    @Test(arguments: [
        (["Subprocess.run("], ["HelperProgram.swift"]),
        (["posix_spawn(", "posix_spawnp(", "popen(", " Process()"], ["DetachedLauncher.swift"]),
        // The FUSE client lives as long as its mount.
        (["gd2_spawn_dying("], ["CapturedProgram.swift", "PrivateMount.swift"]),
        // Only `ClientProgram` reads the output of a launched process.
        (
            [".launch("],
            ["ClientProgram.swift", "BrickAnnouncer.swift", "SharedProcess.swift", "/Processes/"]
        ),
        // These show the output to the user without parsing it.
        (["errors: .combined"], ["BundleDirectory.swift", "Recovery.swift", "SystemMounts.swift"]),
        (
            [
                "bin/lv", "bin/vg", "bin/pv", "bin/btrfs", "bin/xfs_", "bin/mkfs.xfs", "gd2_btrfs_",
                "bin/zfs",
            ],
            ["/Disks/"]
        ),
        (["getxattr(", "setxattr(", "removexattr(", "listxattr("], ["/HostSystem/Xattrs.swift"]),
        (["opendir(", "readdir("], ["/HostSystem/DirectoryReader.swift", "/TallyWalk.swift"]),
    ])
    func callsStayInTheirFiles(calls: [String], allowed: [String]) throws {
        for file in try SourceTree.files(below: "Sources")
        where !allowed.contains(where: { file.path.contains($0) }) {
            let text = file.lines.joined(separator: "\n")
            for call in calls where text.contains(call) {
                Issue.record("\(file) uses \(call), which belongs in \(allowed)")
            }
        }
    }

    @Test(arguments: ["kmod", "lvm2", "rsync", "openssh-client"])
    func theContainerImageInstalls(package: String) throws {
        #expect(try SourceTree.text("packaging/container/Containerfile").contains(" \(package) "))
    }
}

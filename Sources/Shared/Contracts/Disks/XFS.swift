public import Feature
public import GD2Error

/// The driver for XFS.
public struct XFS: Sendable {
    /// The caller appends the path of the disk or file.
    public static let formatCommand = ["/sbin/mkfs.xfs", "-q", "-K"]

    private let node: any NodeTools

    public init(on node: any NodeTools) { self.node = node }

    /// Formats a disk or file for a brick, unless it already has a file system.
    public func formatIfBlank(_ disk: String) async throws(GD2Error) {
        let probe = try await node.runOutside("/sbin/blkid", ["-p", disk], within: Limits.report)
        if probe.status == 0 { return }
        // blkid(8) exits with 2 both for a blank disk and for one that it cannot open.
        guard probe.status == 2, probe.errors.isEmpty else {
            throw GD2Error(
                .unavailable,
                "cannot check whether \(disk) has a file system (blkid exited with status "
                    + "\(probe.status)): \(probe.transcript)")
        }
        // GlusterFS's attributes fit into such inodes, and an arbiter has nothing but inodes.
        try await node.output(
            of: Self.formatCommand[0],
            Self.formatCommand.dropFirst() + ["-i", "size=512,maxpct=0", disk])
    }

    public func grow(_ mount: String) async throws(GD2Error) {
        try await node.output(of: "/usr/sbin/xfs_growfs", [mount])
    }

    public func assign(_ directory: String, to project: String, in mount: String)
        async throws(GD2Error)
    {
        _ = try await quota("project -s -p \(directory) \(project)", mount)
    }

    /// A limit of 0 removes the limit. Returns the messages of xfs_quota, which exits with 0 even
    /// after a failure, so the caller must check the result.
    public func limit(_ project: String, to bytes: UInt64, in mount: String) async throws(GD2Error)
        -> String
    {
        try await quota("limit -p bhard=\(bytes) \(project)", mount)
    }

    private func quota(_ command: String, _ mount: String) async throws(GD2Error) -> String {
        try await node.runChecked("/usr/sbin/xfs_quota", ["-x", "-c", command, mount]).transcript
    }
}

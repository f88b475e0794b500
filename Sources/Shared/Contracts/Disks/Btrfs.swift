public import Feature
import Formats
public import GD2Error

/// The driver for btrfs(8). Snapshots use the system calls of ``Subvolume``, because clients wait
/// while one is taken.
public struct Btrfs: Sendable {
    private static let program = "/bin/btrfs"

    private let node: any NodeTools

    public init(on node: any NodeTools) { self.node = node }

    public func enableQuotas(at path: String) async throws(GD2Error) {
        try await run("quota", "enable", path)
    }

    /// Also succeeds if the subvolume exists.
    public func create(_ path: String) async throws(GD2Error) {
        if try !pathExists(path) { try await run("subvolume", "create", path) }
    }

    public func limit(_ path: String, to bytes: UInt64) async throws(GD2Error) {
        try await run("qgroup", "limit", "\(bytes)", path)
    }

    /// Also succeeds if the subvolume does not exist, or if another process deletes it meanwhile.
    public func remove(_ path: String, from mount: String) async throws(GD2Error) {
        guard try pathExists(path) else { return }
        // The qgroup commands only tidy up, and fail if quotas have been turned off.
        try? await run("qgroup", "limit", "none", path)
        do { try await run("subvolume", "delete", path) } catch {
            if try pathExists(path) { throw error }
        }
        // Linux keeps the group of a subvolume at least until its blocks are freed, so this removes
        // the groups of earlier subvolumes.
        try? await run("qgroup", "clear-stale", mount)
    }

    /// Returns the bytes that count against the subvolume's limit (btrfs-qgroup(8)).
    public func referencedBytes(of path: String) async throws(GD2Error) -> UInt64 {
        let text = try await node.runChecked(
            Self.program, ["qgroup", "show", "-f", "--raw", path], within: Limits.report
        ).output
        let row = text.nonEmptyLines.first { $0.hasPrefix("0/") }?.split(separator: " ")
        guard let bytes = row?.dropFirst().first.flatMap({ UInt64($0) }) else {
            throw GD2Error(.unavailable, "cannot parse the output of btrfs: \(text.prefix(200))")
        }
        return bytes
    }

    private func run(_ arguments: String...) async throws(GD2Error) {
        try await node.output(of: Self.program, arguments)
    }
}

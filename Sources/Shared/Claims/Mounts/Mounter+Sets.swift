import Formats
import HostSystem
import Processes

extension Mounter {
    /// The directory in which a client lists its xlators. `active` is a symbolic link.
    static let graphPath = ".meta/graphs/active/."

    /// Throws unless the client that has mounted `root` reaches every set. Blocks.
    static func requireAllSets(_ root: Directory, of volume: String, _ bricks: (any PoolBricks)?)
        throws
    {
        let simulated: Bool? = bricks.map { $0.reach(of: volume) != .partial }
        guard try simulated ?? PoolReach.hasAllSets(root) else {
            throw ClaimError(
                .unavailable,
                "some sets of volume \(volume) may be offline, which would hide their files; "
                    + "see glustercli volume status")
        }
    }

    /// Throws if the claim looks empty or missing on replicas that may be stale. Blocks.
    static func requireFilesOrMajority(_ root: Directory, of source: MountSource) throws {
        if try hasMajority(root) { return }
        if let directory = try root.descendant(source.path) {
            defer { withExtendedLifetime(directory) {} }
            if let reader = DirectoryReader(directory.path),
                reader.contains(where: { $0.name != ".trashcan".bytes })
            {
                return
            }
        }
        throw ClaimError(
            .unavailable,
            "the claim looks empty, but its files may be on offline replicas of volume "
                + "\(source.volume); see glustercli volume status")
    }

    /// Whether the client reaches most bricks of every replica set, counting a thin arbiter
    /// (afr-common.c, `afr_priv_dump`). Blocks.
    private static func hasMajority(_ root: Directory) throws -> Bool {
        guard let graph = try root.child(graphPath.bytes) else { return true }
        defer { withExtendedLifetime(graph) {} }
        for name in try graph.names().map(\.text) {
            let parts: [Substring] = name.split(whereSeparator: { $0 == "-" })
            guard parts.dropLast().last == "replicate", name.last?.isNumber == true else {
                continue
            }
            let dump = ProcFile.contents(of: "\(graph.path)/\(name)/private")?.text ?? ""
            var lead = 0
            for line in dump.nonEmptyLines
            where line.hasPrefix("child_up[") || line.hasPrefix("ta_child_up ") {
                lead += line.hasSuffix("= 1") ? 1 : -1
            }
            if lead <= 0 { return false }
        }
        return true
    }

    /// Blocks. The result changes whenever a set or a brick returns (dht-common.c, `dht_notify`).
    private static func generations(_ root: Directory) throws -> [String] {
        guard let graph = try root.child(graphPath.bytes) else { return [] }
        defer { withExtendedLifetime(graph) {} }
        let names = try graph.names().map(\.text).filter { $0.hasSuffix("-dht") }
        return try names.map { (name: String) throws -> String in
            // The dump is empty while a lock is held (dht-shared.c, `dht_priv_dump`).
            for _ in 0..<Limits.dumpAttempts {
                let dump = ProcFile.contents(of: "\(graph.path)/\(name)/private")?.text ?? ""
                for line in dump.nonEmptyLines where line.hasPrefix("gen = ") {
                    return String(line)
                }
            }
            throw ClaimError(.unavailable, "cannot read the state of xlator \(name); try again")
        }
    }

    /// Runs `body`, and throws if the client may have lost a set at any time during the call.
    func withAllSets<Value>(of source: MountSource, _ body: () async throws -> Value) async throws
        -> Value
    {
        try await withRoot(of: source) { (root: Directory) async throws -> Value in
            let bricks = PoolTesting.bricks
            let check: @Sendable () throws -> [String] = {
                try Mounter.requireAllSets(root, of: source.volume, bricks)
                return try Mounter.generations(root)
            }
            let before = try await BlockingWork.run(on: root.label) { try check() }
            let value = try await body()
            let after = try await BlockingWork.run(on: root.label) { try check() }
            guard after == before else {
                throw ClaimError(
                    .unavailable,
                    "a brick of volume \(source.volume) reconnected while its files were being "
                        + "listed, so some may have been missed; try again")
            }
            return value
        }
    }
}

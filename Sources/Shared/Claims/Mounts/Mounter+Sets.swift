import Formats
import Processes

extension Mounter {
    /// The directory in which a client lists its xlators. `active` is a symbolic link.
    static let graphPath = ".meta/graphs/active/."

    /// Throws unless the client that has mounted `root` reaches every set. Blocks.
    ///
    /// The result changes whenever a set or a brick returns (dht-common.c, `dht_notify`).
    @discardableResult
    static func checkSets(_ root: Directory, of volume: String) throws -> [String] {
        guard let graph = try root.child(graphPath.bytes) else { return [] }
        var generations: [String] = []
        defer { withExtendedLifetime(graph) {} }
        for name in try graph.names().map(\.text) where name.hasSuffix("-dht") {
            // The dump is empty while a lock is held (dht-shared.c, `dht_priv_dump`).
            var lines: [String] = []
            for _ in 0..<Limits.dumpAttempts where lines.isEmpty {
                let dump = ProcFile.contents(of: "\(graph.path)/\(name)/private")?.text ?? ""
                lines = dump.nonEmptyLines.map { String($0) }
            }
            generations += lines.filter { $0.hasPrefix("gen = ") }
            let sets = lines.filter { $0.hasPrefix("subvolume_status[") }
            guard !sets.isEmpty, sets.allSatisfy({ $0.hasSuffix("= 1") }) else {
                throw ClaimError(
                    .unavailable,
                    "some sets of volume \(volume) may be offline, which would hide their files; "
                        + "see glustercli volume status")
            }
        }
        return generations
    }

    /// Runs `body`, and throws if the client may have lost a set at any time during the call.
    func withAllSets<Value>(of source: MountSource, _ body: () async throws -> Value) async throws
        -> Value
    {
        try await withRoot(of: source) { (root: Directory) async throws -> Value in
            let check: @Sendable () throws -> [String] = {
                try Mounter.checkSets(root, of: source.volume)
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

import Logging

/// After a graph change, a client gives new node IDs to the directories that it looks up (GlusterFS
/// fuse-bridge.c, `fuse_graph_setup`), and the kernel drops their old entries. A bind mount below
/// such an entry still serves its running containers, but mounting it into a new container fails
/// with ENOENT.
extension Mounter {
    /// Replaces the bind mount at `target` if no container can start with it.
    func replaceIfStale(_ target: String) async throws {
        try await targets.run(target) {
            let table = try await table()
            guard let entry = table[target], entry.root != "/",
                let client = try await change(target, { try $0.client(of: entry, table) })
            else { return }
            let canBind: Bool = try await keys.run(client.source.clientKey) {
                try await change(target) { try $0.host.canBind(target, scratch: client.scratch) }
            }
            guard !canBind else { return }
            try await bindAgain(entry, of: client)
            log.debug("stale bind mount replaced", metadata: ["path": "\(target)"])
        }
    }

    func bindAgain(_ entry: MountTable.Entry, of client: MountClient) async throws {
        var source = client.source
        source.path = entry.path
        try await bind(
            source, at: entry.point, flags: entry.flags.intersection(MountOptions.flagNames))
    }
}

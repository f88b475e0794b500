import CLIClient
import GlusterModel
import RESTAPI

/// glusterd shows a host name exactly as it was typed. Ansible compares these names, and would
/// remove a brick that is listed under a different name.
extension GlusterCluster {
    /// Runs a change that creates the bricks in `arguments`. A node's first brick sets its display
    /// name.
    func namingHosts(in arguments: [String], _ change: () async throws -> Void) async throws {
        let hosts = arguments.compactMap { word in
            word.firstRange(of: ":/").map { String(word[..<$0.lowerBound]) }
        }
        let names = try await newNames(among: hosts)
        try await change()
        await give(names)
    }

    /// Returns the new display names for nodes that have no bricks yet, keyed by peer ID.
    func newNames(among hosts: [String]) async throws -> [String: String] {
        let known = try await peers().compactMap(\.hosts.first) + ["localhost", "127.0.0.1", "::1"]
        let unknown = Set(hosts).subtracting(known)
        guard !unknown.isEmpty else { return [:] }
        let used = try await Set(volumes(nil).flatMap(\.subvols).flatMap(\.bricks).map(\.peerID))
        var names: [String: String] = [:]
        // HOST:PORT identifies a node, but is not a valid display name.
        for host in unknown.sorted()
        where !host.hasPrefix("[") && host.count(where: { $0 == ":" }) != 1 {
            if let id = await peer(host)?.id, id != host, !used.contains(id) { names[id] = host }
        }
        return names
    }

    /// Saves the display names. The main change has already succeeded, so a failure is a warning.
    func give(_ names: [String: String]) async {
        for (id, host) in names {
            var edit = PeerEditReq()
            edit.metadata = [Peer.shownHostKey: host]
            do { try await common.change(API.editPeer(id, body: edit)) } catch {
                writeError(
                    "warning: cannot save host name \(host) (\(error)); the node will be listed "
                        + "by its address"
                )
            }
        }
    }

    /// Looks up a node by any name that resolves to it.
    func peer(_ host: String) async -> PeerInfo? {
        try? await get(API.getPeer(host))
    }
}

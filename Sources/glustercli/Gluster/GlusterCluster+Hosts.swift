import CLIClient
import GlusterModel
import RESTAPI

/// glusterd names a host as it was typed. Ansible compares these names, and would remove a brick
/// that is listed under another.
extension GlusterCluster {
    /// Runs a change that makes the bricks in `words`. A node's first brick gives it its name.
    func namingHosts(in words: [String], _ change: () async throws -> Void) async throws {
        let hosts = words.compactMap { word in
            word.firstRange(of: ":/").map { String(word[..<$0.lowerBound]) }
        }
        let names = try await newNames(among: hosts)
        try await change()
        await give(names)
    }

    /// Those of nodes that have no bricks yet, by the ids of the nodes.
    func newNames(among hosts: [String]) async throws -> [String: String] {
        let known = try await peers().compactMap(\.hosts.first) + ["localhost", "127.0.0.1", "::1"]
        let unknown = Set(hosts).subtracting(known)
        guard !unknown.isEmpty else { return [:] }
        let used = try await Set(volumes(nil).flatMap(\.subvols).flatMap(\.bricks).map(\.peerID))
        var names: [String: String] = [:]
        // HOST:PORT finds a peer, but is not a name for it.
        for host in unknown.sorted()
        where !host.hasPrefix("[") && host.count(where: { $0 == ":" }) != 1 {
            if let id = await peer(host)?.id, id != host, !used.contains(id) { names[id] = host }
        }
        return names
    }

    /// The change that they belong to is made, so a failure is only reported.
    func give(_ names: [String: String]) async {
        for (id, host) in names {
            var edit = PeerEditReq()
            edit.metadata = [Peer.shownHostKey: host]
            do { try await common.change(API.editPeer(id, body: edit)) } catch {
                writeError("warning: \(host) is shown by its address: \(error)")
            }
        }
    }

    /// By any name that resolves to it.
    func peer(_ host: String) async -> PeerInfo? {
        try? await get(API.getPeer(host))
    }
}

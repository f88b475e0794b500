import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

/// The cluster queries that the `gluster` verbs share.
struct GlusterCluster {
    let call: GlusterCall
    let common: CommonOptions

    init(_ call: GlusterCall) throws {
        self.call = call
        common = try CommonOptions.parse(call.options)
    }

    func get<Answer: Decodable>(_ request: APIRequest<Answer>) async throws -> Answer {
        try await common.client.get(request)
    }

    func volume(_ name: String) async throws -> VolumeInfo {
        do { return try await get(API.volumeInfo(name)) } catch let error
            as GD2Error where error.code == .notFound || error.code == .invalid
        { throw Refusal("Volume \(name) does not exist") }
    }

    /// Returns the named volume, or all volumes sorted by name.
    func volumes(_ name: String?) async throws -> [VolumeInfo] {
        if let name, name != "all" { return [try await volume(name)] }
        return try await get(API.volumeList()).sorted { $0.name < $1.name }
    }

    /// Returns all nodes, with this node first.
    func peers() async throws -> [PeerInfo] {
        let peers = try await get(API.getPeers())
        return peers.filter { $0.isSelf == true } + peers.filter { $0.isSelf != true }
    }

    /// Returns host names keyed by peer ID. This node is `localhost`.
    func hosts() async throws -> [String: String] {
        let peers = try await peers().map { ($0.id, $0.glusterHost) }
        return Dictionary(peers) { first, _ in first }
    }
}

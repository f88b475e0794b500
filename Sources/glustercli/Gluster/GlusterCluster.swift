import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

/// The cluster, as the verbs of `gluster` ask and change it.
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
            as GD2Error where error.code == .notFound
        { throw Refusal("Volume \(name) does not exist") }
    }

    /// One, or all of them in the order of their names.
    func volumes(_ name: String?) async throws -> [VolumeInfo] {
        if let name, name != "all" { return [try await volume(name)] }
        return try await get(API.volumeList()).sorted { $0.name < $1.name }
    }

    /// This node first.
    func peers() async throws -> [PeerInfo] {
        let peers = try await get(API.getPeers())
        return peers.filter { $0.isSelf == true } + peers.filter { $0.isSelf != true }
    }

    /// `localhost` for this node, by the ids of peers.
    func hosts() async throws -> [String: String] {
        let peers = try await peers().map { ($0.id, $0.glusterHost) }
        return Dictionary(peers) { first, _ in first }
    }
}

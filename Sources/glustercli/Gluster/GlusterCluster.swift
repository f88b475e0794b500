import ArgumentParser
import CLIClient
import CLICommands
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

    func get<Value: Decodable>(_ path: String, as type: Value.Type) async throws -> Value {
        try await common.client.get(path, as: type)
    }

    func volume(_ name: String) async throws -> VolumeInfo {
        do { return try await get(RoutePath.volume(name), as: VolumeInfo.self) } catch let error
            as GD2Error where error.code == .notFound
        { throw Refusal("Volume \(name) does not exist") }
    }

    /// One, or all of them in the order of their names.
    func volumes(_ name: String?) async throws -> [VolumeInfo] {
        if let name, name != "all" { return [try await volume(name)] }
        return try await get("/v1/volumes", as: [VolumeInfo].self).sorted { $0.name < $1.name }
    }

    /// This node first.
    func peers() async throws -> [PeerInfo] {
        let peers = try await get("/v1/peers", as: [PeerInfo].self)
        return peers.filter { $0.isSelf == true } + peers.filter { $0.isSelf != true }
    }

    /// `localhost` for this node, by the ids of peers.
    func hosts() async throws -> [String: String] {
        let peers = try await peers().map { ($0.id, $0.glusterHost) }
        return Dictionary(peers) { first, _ in first }
    }

    /// Has glustercli do it, without its own words at the end.
    func run(_ words: [String]) async throws {
        try await Inner.$isSilent.withValue(true) { try await glustercli(words) }
    }

    /// Runs a command of glustercli, whose text is as that of `gluster`.
    func glustercli(_ words: [String]) async throws {
        var command = try await Glustercli.asyncParseAsRoot(
            try CommandWords.ordered(call.options + words))
        try await Inner.$isRunning.withValue(true) {
            if var waiting = command as? any AsyncParsableCommand {
                try await waiting.run()
            } else {
                try command.run()
            }
        }
    }
}

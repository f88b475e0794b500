import FoundationEssentials
import GlusterModel
import NIOCore
import Networks
import RESTAPI
import StoreMirror

/// The object that a change applies to.
enum AuditedObject: Sendable {
    case volume(String)
    case peer(PeerID)
    case user(String)
    case cluster

    /// The request fields that can name a volume.
    private struct Names: Decodable {
        var name: String?
        var volname: String?
        var volume: String?
        var mastervol: String?
    }

    init(_ route: RouteHandler, _ call: APICall, _ state: ClusterState) {
        if let volume = call.volumeName(in: state) {
            self = .volume(volume)
        } else if call.parameters["user"] != nil {
            self = .user(UserRoutes.name(call))
        } else if let name = call.parameters["peer"] {
            let peer = state.peers.values.first {
                ["\($0.id)", $0.name].contains(name) || $0.addresses.contains(name)
            }
            self = peer.map { .peer($0.id) } ?? .cluster
        } else if route.isOfFeature || route.description.name == API.volumeCreate.description.name {
            let names = try? JSONDecoder().decode(
                Names.self, from: Data(call.body.readableBytesView))
            let volume =
                route.isOfFeature
                ? names?.volname ?? names?.volume ?? names?.mastervol : names?.name
            self = volume.map { .volume($0) } ?? .cluster
        } else {
            self = .cluster
        }
    }

    func name(in state: ClusterState) -> String {
        switch self {
        case .volume(let name): "volume/\(name)"
        case .peer(let id): "peer/\(ClusterNames(state).name(of: id))"
        case .user(let name): "user/\(name)"
        case .cluster: "cluster"
        }
    }

    /// Returns the object's stored properties for comparison. Empty if the object does not exist.
    func values(_ state: ClusterState, _ view: MirrorView) -> [String: String] {
        var values: [String: String] = [:]
        switch self {
        case .volume(let name):
            guard let volume = state.volume(named: name) else { break }
            let names = ClusterNames(state)
            values = volume.options
            values["state"] = "\(volume.head.state)"
            for (key, value) in volume.head.metadata { values["metadata.\(key)"] = value }
            for brick in volume.topology.allBricks {
                values["brick.\(brick.index)"] = "\(names.name(of: brick.peer)):\(brick.path)"
            }
        case .peer(let id):
            guard let peer = state.peers[id] else { break }
            values = ["name": peer.name, "addresses": peer.addresses.joined(separator: ",")]
            for (key, value) in peer.metadata { values["metadata.\(key)"] = value }
        case .user(let name):
            guard let user = StoredUser(name, in: view) else { break }
            values["role"] = user.grant.role.rawValue
            values["volumes"] = user.grant.volumes?.joined(separator: ",")
            for token in user.tokens { values["token.\(token.id)"] = "valid" }
        case .cluster:
            values = state.clusterOptions
            for peer in state.peers.values { values["peer.\(peer.name)"] = peer.addresses.first }
            for network in state.networks.networks {
                values["network.\(network.name)"] =
                    "\(network.subnets), clients \(network.clients), TLS \(network.tls)"
                    + (network.hostName.map { ", host name \($0)" } ?? "")
            }
        }
        return values
    }
}

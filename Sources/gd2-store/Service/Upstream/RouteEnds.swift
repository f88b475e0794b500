import EtcdAPI
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import SwiftProtobuf

/// How the store is reached.
enum Route: Hashable, Sendable, CustomStringConvertible {
    /// This node's own etcd.
    case own
    /// One endpoint of an external etcd.
    case endpoint(String)
    /// Another node's etcd.
    case through(PeerID)

    /// Whether no other node is between.
    var isDirect: Bool {
        switch self {
        case .own, .endpoint: true
        case .through: false
        }
    }

    var description: String {
        switch self {
        case .own: "gd2-etcd of this node"
        case .endpoint(let url): url
        case .through(let peer): "peer \(peer)"
        }
    }
}

/// The connections at which the store may answer.
struct RouteEnds: Sendable {
    typealias Client = GRPCClient<HTTP2ClientTransport.Posix>
    typealias End = (route: Route, client: Client)

    /// What this node itself speaks to; never empty.
    var direct: [End]
    /// The connection to the gd2-store of a peer; nil: it has no address.
    var through: @Sendable (Peer) -> Client?
    /// Reads a key there, which takes a quorum.
    var read: @Sendable (Client, String) async throws -> Etcdserverpb_RangeResponse
}

extension RouteEnds {
    /// `external`: instead of `own`. `patience`: the time limit of a read.
    init(
        own: EtcdConnection, external: ExternalEtcd?, others: NodeConnections,
        patience: @escaping @Sendable () -> Duration
    ) {
        let endpoints = external?.endpoints.map { endpoint -> End in
            (.endpoint(endpoint.url.description), endpoint.connection.client)
        }
        direct = endpoints ?? [(.own, own.client)]
        through = { try? others.client(of: $0) }
        read = { client, key in
            var options = EtcdConnection.options
            options.timeout = patience()
            return try await Etcdserverpb_KV.Client(wrapping: client).range(
                .with { $0.key = Data(key.utf8) }, options: options)
        }
    }
}

/// The calls and streams that use the present route.
struct RouteUsers: Sendable {
    typealias End = AsyncStream<Void>.Continuation

    private var users: [Int: (isStream: Bool, end: End)] = [:]
    private var next = 0

    var hasCalls: Bool { users.values.contains { !$0.isStream } }

    mutating func add(isStream: Bool, _ end: End) -> Int {
        next += 1
        users[next] = (isStream, end)
        return next
    }

    mutating func remove(_ number: Int) { users[number] = nil }

    /// Removes all, or only the streams; the caller finishes them when it holds no lock.
    mutating func end(onlyStreams: Bool) -> [End] {
        let ended = users.filter { $0.value.isStream || !onlyStreams }
        for number in ended.keys { users[number] = nil }
        return ended.values.map(\.end)
    }
}

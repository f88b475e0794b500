import EtcdAPI
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import Membership
import SwiftProtobuf

/// How the store is reached.
enum Route: Hashable, Sendable, CustomStringConvertible {
    /// This node's own etcd.
    case own
    /// One endpoint of an external etcd.
    case endpoint(String)
    /// Another node's etcd.
    case through(PeerID)

    /// Whether the route does not pass through another node.
    var isDirect: Bool {
        switch self {
        case .own, .endpoint: true
        case .through: false
        }
    }

    /// The node that the route passes through.
    var peer: PeerID? {
        switch self {
        case .own, .endpoint: nil
        case .through(let peer): peer
        }
    }

    var description: String {
        switch self {
        case .own: "local gd2-etcd"
        case .endpoint(let url): url
        case .through(let peer): "node \(peer)"
        }
    }
}

/// The connections over which the store may be reachable.
struct RouteConnections: Sendable {
    typealias Client = GRPCClient<HTTP2ClientTransport.Posix>
    typealias End = (route: Route, client: Client)

    /// This node's direct connections. Never empty.
    var direct: [End]
    /// Returns the connection to a peer's gd2-store, or nil if the peer has no address.
    var through: @Sendable (Peer) -> Client?
    /// Reads a key over a connection, which requires quorum.
    var read: @Sendable (Client, String) async throws -> Etcdserverpb_RangeResponse
    /// Selects the only peer whose host is probed (``HostMonitor``).
    var probe: @Sendable (PeerID?) -> Void = { _ in }
    var hostEvents = AsyncStream<(PeerID, HostMonitor.Event)> { nil }
}

extension RouteConnections {
    /// `external` replaces `own` if set.
    init(
        own: EtcdConnection, external: ExternalEtcd?, others: NodeConnections,
        pace: @escaping @Sendable () -> ClusterPace
    ) {
        let endpoints = external?.endpoints.map { endpoint -> End in
            (.endpoint(endpoint.url.description), endpoint.connection.client)
        }
        direct = endpoints ?? [(.own, own.client)]
        through = { try? others.client(of: $0) }
        probe = others.probe
        hostEvents = others.hostEvents
        read = { client, key in
            var options = EtcdConnection.options
            let pace = pace()
            options.timeout = pace.isCrowded ? pace.slowVoter : pace.timeout
            let read = { [options] in
                try await Etcdserverpb_KV.Client(wrapping: client).range(
                    .with { $0.key = Data(key.utf8) }, options: options)
            }
            return try await pace.isLarge ? CallFailure.repeatingAfterElection(read) : read()
        }
    }
}

/// The calls and streams that use the current route.
struct RouteUsers: Sendable {
    typealias End = AsyncStream<Void>.Continuation

    private var users: [Int: (isStream: Bool, end: End)] = [:]
    private var next = 0

    var hasCalls: Bool { users.values.contains { !$0.isStream } }

    /// The number of the most recently added user.
    var last: Int { next }

    mutating func add(isStream: Bool, _ end: End) -> Int {
        next += 1
        users[next] = (isStream, end)
        return next
    }

    mutating func remove(_ number: Int) { users[number] = nil }

    /// Removes all users, or only the streams. The caller must finish them outside the lock.
    mutating func end(onlyStreams: Bool) -> [End] {
        end { _, isStream in isStream || !onlyStreams }
    }

    /// Like ``end(onlyStreams:)``, but removes only the calls up to number `last`.
    mutating func endCalls(through last: Int) -> [End] {
        end { number, isStream in !isStream && number <= last }
    }

    private mutating func end(where isEnded: (Int, _ isStream: Bool) -> Bool) -> [End] {
        let ended = users.filter { isEnded($0.key, $0.value.isStream) }
        for number in ended.keys { users[number] = nil }
        return ended.values.map(\.end)
    }
}

import EventLoops
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import Logging
import Membership
import NIOCore
import ServiceLifecycle
import Synchronization

/// Connections to port 24008 of other nodes, one per node. Each is opened on first use and kept
/// until the node is removed, or its addresses or the cluster's pace change.
final class NodeConnections: Service {
    typealias Transport = HTTP2ClientTransport.Posix
    typealias Client = GRPCClient<Transport>

    private struct Entry {
        var client: Client
        var monitor: HostMonitor
        var addresses: [HostPort]
        var address: Int
        var pingAfter: Duration
        var peer: Peer
        /// Whether the client was requested since the last ``closeOffline()``.
        var isUsed = true
    }

    let hostEvents: AsyncStream<(PeerID, HostMonitor.Event)>
    private let hostReporter: AsyncStream<(PeerID, HostMonitor.Event)>.Continuation
    private let probed = Mutex<HostMonitor?>(nil)
    private let certificates: ClusterCertificates
    private let back: @Sendable (PeerID) -> String?
    private let pace: @Sendable () -> ClusterPace
    private let isOffline: @Sendable (PeerID) -> Bool
    private let entries = Mutex<[PeerID: Entry]>([:])
    private let made: AsyncStream<Client>
    private let giver: AsyncStream<Client>.Continuation

    /// `back` returns a peer's address in the server network, which is tried first.
    init(
        certificates: ClusterCertificates, pace: @escaping @Sendable () -> ClusterPace,
        back: @escaping @Sendable (PeerID) -> String?,
        isOffline: @escaping @Sendable (PeerID) -> Bool = { _ in false }
    ) {
        self.isOffline = isOffline
        self.pace = pace
        self.certificates = certificates
        self.back = back
        (made, giver) = AsyncStream.makeStream(of: Client.self)
        (hostEvents, hostReporter) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingNewest(Limits.hostEventsMax))
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { try? await self.closeOfflineRegularly() }
                for await client in self.made {
                    group.addTask {
                        try? await withTaskCancellationHandler {
                            try await onEventLoop { try await client.runConnections() }
                        } onCancel: {
                            client.beginGracefulShutdown()
                        }
                    }
                }
                group.cancelAll()
            }
        }
    }

    func node(_ peer: Peer) throws -> Gd2_Node_V1_Node.Client<Transport> {
        .init(wrapping: try client(of: peer))
    }

    /// Makes one call to `peer`. If ``failed(_:)`` replaces the connection before the call has been
    /// sent, the call moves to the new connection.
    func call<Value>(
        _ peer: Peer, within limit: Duration,
        _ body: (Gd2_Node_V1_Node.Client<Transport>, CallOptions) async throws -> Value
    ) async throws -> Value {
        let deadline = ContinuousClock.now + limit
        while true {
            let used = try client(of: peer)
            do {
                return try await body(.init(wrapping: used), Self.options(deadline - .now))
            } catch  where Self.wasNotSent(error) {
                let current = entries.withLock { $0[peer.id]?.client }
                guard current != nil, current !== used, .now < deadline else { throw error }
            }
        }
    }

    /// True for the errors of a call that a client rejects at shutdown, before opening a stream
    /// (grpc-swift: GRPCClient.swift and GRPCChannel.swift). Only their text identifies them.
    private static func wasNotSent(_ error: any Error) -> Bool {
        let messages = ["channel is closed", "channel is shutdown", "Channel is shutting down."]
        return (error as? RuntimeError)?.code == .clientIsStopped
            || messages.contains((error as? RPCError)?.message ?? "")
    }

    /// Returns the client for `peer`. Its first call waits for the connection to be established.
    func client(of peer: Peer) throws -> Client {
        let addresses = peer.nodeAddresses(first: back(peer.id))
        guard let first = addresses.first else {
            throw RPCError(code: .unavailable, message: "node \(peer.name) has no address")
        }
        let pingAfter = pace().ping.after
        return try entries.withLock { entries in
            if let entry = entries[peer.id], entry.addresses == addresses,
                entry.pingAfter == pingAfter, entry.peer.installation == peer.installation
            {
                entries[peer.id]?.isUsed = true
                return entry.client
            }
            entries[peer.id]?.client.beginGracefulShutdown()
            let (client, monitor) = try connect(to: first, peer)
            entries[peer.id] = Entry(
                client: client, monitor: monitor, addresses: addresses, address: 0,
                pingAfter: pingAfter, peer: peer)
            return client
        }
    }

    /// Probes the host of `peer` over the current connection, and stops probing any other host.
    @Sendable func probe(_ peer: PeerID?) {
        let monitor = entries.withLock { entries in peer.flatMap { entries[$0]?.monitor } }
        probed.withLock { probed in
            if probed !== monitor { probed?.setProbing(false) }
            monitor?.setProbing(true)
            probed = monitor
        }
    }

    /// The address of the current connection to `peer`.
    func address(of peer: PeerID) -> HostPort? {
        entries.withLock { entries in entries[peer].map { $0.addresses[$0.address] } }
    }

    /// Makes the next call try the peer's next address, if it has several.
    func failed(_ peer: PeerID) {
        entries.withLock { entries in
            guard var entry = entries[peer], entry.addresses.count > 1 else { return }
            let next = (entry.address + 1) % entry.addresses.count
            guard let made = try? connect(to: entry.addresses[next], entry.peer) else { return }
            entry.client.beginGracefulShutdown()
            (entry.client, entry.monitor, entry.address) = (made.client, made.monitor, next)
            entries[peer] = entry
        }
    }

    /// Closes the connections to removed peers.
    func keepOnly(_ peers: Set<PeerID>) {
        entries.withLock { entries in
            for (peer, entry) in entries where !peers.contains(peer) {
                entry.client.beginGracefulShutdown()
                entries[peer] = nil
            }
        }
    }

    /// After one call, grpc-swift dials an unreachable node forever.
    func closeOffline() {
        let offline = entries.withLock { Array($0.keys) }.filter(isOffline)
        entries.withLock { entries in
            for peer in offline where entries[peer]?.isUsed == false {
                entries.removeValue(forKey: peer)?.client.beginGracefulShutdown()
            }
            for peer in offline { entries[peer]?.isUsed = false }
        }
    }

    private func closeOfflineRegularly() async throws {
        while true {
            try await Tick.next(every: Limits.offlineDialing, skipping: .max) { [pace] in
                !pace().isLarge
            }
            closeOffline()
        }
    }

    private func connect(
        to address: HostPort, _ peer: Peer
    ) throws -> (client: Client, monitor: HostMonitor) {
        let monitor = HostMonitor { [hostReporter] in hostReporter.yield((peer.id, $0)) }
        let client = GRPCClient(
            transport: try Self.transport(
                to: address, NodeTLS.client(certificates, to: peer.id, record: peer), pace: pace(),
                monitor: monitor),
            interceptors: [TraceInterceptor()])
        giver.yield(client)
        return (client, monitor)
    }

    static func transport(
        to address: HostPort, _ security: Transport.TransportSecurity,
        pace: ClusterPace = ClusterPace(peers: 1), monitor: HostMonitor? = nil
    ) throws -> Transport {
        try Transport(
            target: address.target, transportSecurity: security,
            config: .toNode(pace: pace, monitor: monitor))
    }

    /// Makes one call over a temporary connection.
    static func call<Value: Sendable>(
        _ address: HostPort, _ security: HTTP2ClientTransport.Posix.TransportSecurity,
        _ body:
            @Sendable @escaping (GRPCClient<HTTP2ClientTransport.Posix>) async throws -> Value
    ) async throws -> Value {
        try await withGRPCClient(
            transport: try transport(to: address, security)
        ) { client in
            try await body(client)
        }
    }

    /// Options for a unary call.
    static func options(_ timeout: Duration) -> CallOptions {
        LocalClient.options(timeout: timeout, wait: true)
    }
}

extension Peer {
    /// The addresses of its gd2-store. Host names come last, because they may not resolve here.
    var nodeAddresses: [HostPort] { nodeAddresses(first: nil) }

    func nodeAddresses(first: String?) -> [HostPort] {
        let port = nodePort ?? 24_008
        let isAddress = { (text: String) in HostPort(host: text, port: port).isAddress }
        let others = addresses.filter { $0 != first }
        let hosts =
            [first].compactMap(\.self) + others.filter(isAddress) + others.filter { !isAddress($0) }
        return hosts.map { HostPort(host: $0, port: port) }
    }
}

import EventLoops
import GlusterModel
import HostSystem
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle
import StoreAPI

/// Takes the place of glustereventsd: stores the events of this node's GlusterFS processes. The
/// events are not authenticated, so the listener binds to loopback only. When glustereventsd
/// starts, the listener releases the port and relays gd2's own events to glustereventsd instead.
struct DaemonEventListener: Service {
    let node: NodeParts
    let store: any KeyValueStore
    /// If false, the port is always left to glustereventsd.
    var listens = true

    private typealias Datagram = AddressedEnvelope<ByteBuffer>
    /// EVENT_PORT of libglusterfs/src/events.c, which sends to either loopback address.
    static let port = 55_555
    /// units/gd2-glustereventsd.conf creates this file, which only root can do, and then sends a
    /// datagram of one byte.
    private static let handoverFile = "/run/gd2-glustereventsd"

    func run() async throws {
        await cancelWhenGracefulShutdown {
            let (events, sink) = AsyncStream.makeStream(
                of: DaemonEvent.self, bufferingPolicy: .bufferingOldest(Limits.daemonEventsWaiting))
            await withDiscardingTaskGroup { group in
                group.addTask { await alternate(sink) }
                for await event in events { await write(event) }
            }
        }
    }

    /// Listens while the port is free, and relays events while glustereventsd has it.
    private func alternate(_ sink: AsyncStream<DaemonEvent>.Continuation) async {
        let relay = EventRelay(store: store)
        guard listens else { return await relay.run() }
        var hasLogged = false
        while !Task.isCancelled {
            do { if !Self.isPortRequested { try await listen(sink) } } catch {
                if !hasLogged, !Task.isCancelled {
                    node.log.notice(
                        "failed to listen for GlusterFS events", metadata: ["error": "\(error)"])
                }
                hasLogged = true
            }
            await relay.run(for: Limits.daemonEventPortRetry)
        }
    }

    private static var isPortRequested: Bool { FileStatus(handoverFile) != nil }

    /// Returns when glustereventsd needs the port.
    private func listen(_ sink: AsyncStream<DaemonEvent>.Continuation) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            // A host may have no IPv6.
            group.addTask { try? await listen(on: "::1", sink) }
            defer { group.cancelAll() }
            try await listen(on: "127.0.0.1", sink)
        }
    }

    private func listen(on address: String, _ sink: AsyncStream<DaemonEvent>.Continuation)
        async throws
    {
        let channel = try await DatagramBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .bind(to: SocketAddress(ipAddress: address, port: Self.port)) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<Datagram, Never>(wrappingChannelSynchronously: channel)
                }
            }
        try await channel.executeThenClose { datagrams in
            var filter = DaemonEventFilter()
            for try await datagram in datagrams {
                if datagram.data.readableBytes == 1, Self.isPortRequested { return }
                guard let event = DaemonEvent(Array(buffer: datagram.data)) else { continue }
                if filter.admits(event, now: ServiceClock.system.now()) { sink.yield(event) }
            }
        }
    }

    /// Waits for the store. GlusterD2 had the same names, in lower case.
    private func write(_ event: DaemonEvent) async {
        var data = event.data
        data["volume.name"] = data["volume"] ?? data["primary_volume"]
        data["peer.name"] = node.peers.peer(node.own)?.name
        let stored = StoredEvent(event.name.lowercased(), gluster: event.name, data)
        guard let operations = try? node.eventOperations(stored), !operations.isEmpty else {
            return
        }
        while (try? await store.txn(if: [], then: operations)) == nil {
            guard (try? await Task.sleep(for: Limits.daemonEventRetry)) != nil else { return }
        }
    }
}

import EventLoops
import NIOCore
import NIOPosix
import StoreAPI
import Synchronization

/// Sends this node's events to glustereventsd, as glusterd and its CLI do, so that webhooks from
/// `gluster-eventsapi` receive them.
final class EventRelay: Sendable {
    private let store: any KeyValueStore
    /// The last revision that was relayed, and its store. A later run continues from there.
    private let position = Mutex<(identity: StoreIdentity, revision: Int64)?>(nil)

    init(store: any KeyValueStore) { self.store = store }

    /// Returns when the task is cancelled.
    func run() async {
        repeat {
            try? await follow()
        } while (try? await ServiceClock.system.sleep(Limits.daemonEventRetry)) != nil
    }

    func run(for period: Duration) async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await self.run() }
            try? await ServiceClock.system.sleep(period)
            group.cancelAll()
        }
    }

    private func follow() async throws {
        let identity = try await store.identity()
        let prefix = identity.keys.events(by: identity.peer)
        let revision: Int64
        if let last = position.withLock({ $0 }), last.identity == identity {
            revision = last.revision
        } else {
            // No key has this prefix, so the response has only the current revision.
            revision = try await store.list(prefix: prefix + "/").revision
        }
        do {
            try await store.watch(prefixes: [prefix], after: revision, in: identity.epoch) {
                change in
                for put in change.puts { await Self.send(put.value) }
                self.position.withLock { $0 = (identity, change.revision) }
            }
        } catch let error as StoreError {
            guard case .compacted = error else { throw error }
            position.withLock { $0 = nil }
        }
    }

    /// As with GlusterFS's own events, a datagram that cannot be sent is lost.
    private static func send(_ record: [UInt8]) async {
        guard let stored = try? RecordCoding.decode(StoredEvents.self, from: record),
            stored.atMs > ServiceClock.system.unixMs() - Limits.relayedEventAgeMs,
            let address = try? SocketAddress(
                ipAddress: "127.0.0.1", port: DaemonEventListener.port),
            let channel = try? await DatagramBootstrap(group: .singletonMultiThreadedEventLoopGroup)
                .bind(host: "127.0.0.1", port: 0).get()
        else { return }
        for text in stored.events.compactMap({ $0.datagram(atMs: stored.atMs) }) {
            let envelope = AddressedEnvelope(remoteAddress: address, data: ByteBuffer(string: text))
            try? await channel.writeAndFlush(envelope).get()
        }
        try? await channel.close().get()
    }
}

import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import Logging
import Membership
import Metrics
import ServiceLifecycle
import StoreAPI
import StoreMirror
import SwiftProtobuf
import Synchronization

/// On a voter of a large cluster, times one read each second. The read waits for this process, for
/// the leader and for earlier writes, so it is slow if any of them is behind. Overload is published
/// in `alive/<peer>`, which makes every gd2-rest refuse new changes.
final class LoadMonitor: Service {
    private let upstream: Upstream
    private let peers: PeerDirectory
    private let mirror: StoreMirror
    private let key: String
    private let log: Logger
    private let level = Mutex(LoadLevel())
    private let gauge = Gauge(label: "gd2_store_overloaded")

    init(upstream: Upstream, peers: PeerDirectory, mirror: StoreMirror, key: String, log: Logger) {
        self.upstream = upstream
        self.peers = peers
        self.mirror = mirror
        self.key = key
        self.log = log
    }

    var isOverloaded: Bool { level.withLock { $0.isOverloaded } }
    var isBusy: Bool { level.withLock { $0.isBusy } }

    private var servesMany: Bool { peers.pace.isLarge && peers.isMember(peers.own) }
    private var published: Bool? {
        mirror.view.values[key].map { StoredCheckIn.isOverloaded($0.value) }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown { [self] in
            while true {
                // A process that gets too little CPU time wakes late.
                let wait = Tick.wait(every: Limits.reconcileEvery, offset: .zero)
                let due = servesMany ? ContinuousClock.now + wait : nil
                do {
                    try await Tick.next(every: Limits.reconcileEvery, skipping: .max) { [self] in
                        !servesMany && !isOverloaded && published != true
                    }
                } catch { return }
                do { try await onEventLoop { try await sample(since: due ?? .now) } } catch {
                    log.debug("failed to measure the load", metadata: ["error": "\(error)"])
                }
            }
        }
    }

    private func sample(since began: ContinuousClock.Instant) async throws {
        do {
            if servesMany { _ = try await upstream.read(.with { $0.key = Data(key.utf8) }) }
        } catch {
            // A quick failure shows nothing about the load.
            if .now - began < Limits.overloadLatency { throw error }
        }
        let (was, latency) = (isOverloaded, ContinuousClock.now - began)
        level.withLock { $0.record(latency) }
        gauge.record(isOverloaded ? 1 : 0)
        if isOverloaded, !was {
            log.warning("store is overloaded", metadata: ["latency.ms": "\(latency.milliseconds)"])
        } else if was, !isOverloaded {
            log.notice("store has caught up")
        }
        guard published == !isOverloaded else { return }
        let value = try RecordCoding.encode(StoredCheckIn(isOverloaded: isOverloaded))
        _ = try await upstream.kv.put(
            .with { ($0.key, $0.value, $0.ignoreLease) = (Data(key.utf8), Data(value), true) },
            options: EtcdConnection.options)
    }
}

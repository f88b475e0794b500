import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import RESTAPI
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// Sends all events, in order, to all webhooks, and health events by e-mail. One gd2-rest in the
/// cluster is the sender. If it exits, another takes over and may resend the latest events.
final class WebhookSender: Service {
    /// The exclusive right to send events.
    private struct Turn: Sendable {
        var key: String
        var revision: Int64

        var condition: Compare { .createRevision(key: key, equals: revision) }

        func isOver(in view: MirrorView) -> Bool {
            // The view may not contain the key yet.
            view.values[key].map { $0.createRevision != revision } ?? false
        }
    }

    private let events: EventLog
    private let store: any KeyValueStore
    private let session: Session
    private let log: Logger
    private let clock: ServiceClock
    private let calls: any ClusterCalls
    /// The receivers that are being served.
    private let served = Mutex<Set<String>>([])

    init(
        events: EventLog, store: any KeyValueStore, session: Session, calls: any ClusterCalls,
        log: Logger, clock: ServiceClock = .system
    ) {
        self.events = events
        self.store = store
        self.session = session
        self.log = log
        self.clock = clock
        self.calls = calls
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for await _ in self.events.changes() {
                    guard let turn = await self.turn() else { continue }
                    let view = self.events.view
                    guard let keys = view.identity?.keys else { continue }
                    for hook in Self.receivers(in: view, keys)
                    where self.served.withLock({ $0.insert(hook.key).inserted }) {
                        group.addTask {
                            await self.session.keeping { await self.serve(hook, keys, turn) }
                            self.served.withLock { _ = $0.remove(hook.key) }
                        }
                    }
                }
                group.cancelAll()
            }
        }
    }

    private static func receivers(in view: MirrorView, _ keys: StoreKeys) -> [KeyValue] {
        var all = Array(view.values.below(keys.webhookList))
        if let mail = view.values[keys.mail] { all.append(mail) }
        return all
    }

    /// Returns nil if another gd2-rest is the sender, or if there are no receivers.
    private func turn() async -> Turn? {
        let view = events.view
        guard view.freshness == .current, let identity = view.identity, session.takesOver,
            !Self.receivers(in: view, identity.keys).isEmpty
        else { return nil }
        let key = identity.keys.webhookSender
        if let held = view.values[key] {
            let isOurs = held.lease == session.now?.lease
            return isOurs ? Turn(key: key, revision: held.createRevision) : nil
        }
        guard let session = try? await session.require() else { return nil }
        let taken = try? await store.txn(
            if: [.createRevision(key: key, equals: 0)],
            then: [
                .put(key: key, value: Array("\(identity.peer)".utf8), lease: session.lease)
            ])
        guard let taken, taken.succeeded else { return nil }
        return Turn(key: key, revision: taken.revision)
    }

    /// Runs until the receiver is changed or deleted, or another gd2-rest becomes the sender.
    private func serve(_ stored: KeyValue, _ keys: StoreKeys, _ turn: Turn) async {
        let id = String(stored.key.dropFirst(keys.webhookList.count))
        let key = stored.key == keys.mail ? keys.mailDelivery : keys.delivery(id)
        let state = events.view.values[key].flatMap {
            try? RecordCoding.decode(StoredDelivery.self, from: $0.value)
        }
        var delivery: any EventDelivery
        do {
            if stored.key == keys.mail {
                let settings = try RecordCoding.decode(StoredMail.self, from: stored.value)
                delivery = MailDelivery(settings: settings, state: state)
            } else {
                let hook = try RecordCoding.decode(StoredWebhook.self, from: stored.value)
                delivery = Delivery(hook: hook, state: state)
            }
        } catch {
            // `doctor` reports the damaged record.
            return
        }
        var pausedUntil: Duration?
        for await _ in events.changes() {
            let view = events.view
            guard view.values[stored.key]?.modRevision == stored.modRevision,
                !turn.isOver(in: view)
            else { return }
            if let pausedUntil, clock.now() < pausedUntil { continue }
            pausedUntil = nil
            repeat {
                let before = delivery.state
                await delivery.send(events, at: clock, by: calls)
                if delivery.state.problem != nil { pausedUntil = clock.now() + Limits.webhookPause }
                guard delivery.state != before else { break }
                guard let value = try? RecordCoding.encode(delivery.state) else { return }
                do {
                    let written = try await store.txn(
                        if: [
                            turn.condition,
                            .modRevision(key: stored.key, equals: stored.modRevision),
                        ], then: [.put(key: key, value: value)])
                    guard written.succeeded else { return }
                } catch {
                    // The next event saves the state. Until then, a takeover may resend some
                    // events.
                    log.debug("failed to save delivery state", metadata: ["error": "\(error)"])
                }
            } while delivery.hasMore && pausedUntil == nil && !Task.isCancelled
        }
    }
}

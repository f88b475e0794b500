import EventLoops
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// The routes that configure and test e-mail.
struct MailRoutes: Sendable {
    let log: EventLog
    let cluster: ClusterAccess
    let bricks: NodeBricks

    private static let disabled = GD2Error(
        .notFound, "e-mail is disabled; enable it with glustercli events email enable")

    var listed: [RouteHandler] {
        [
            .read(API.emailStatus) { _ in try await info() },
            .change(API.emailEnable) { body, _ in
                let (old, new) = try await enabling(body)
                let text = "health events would be sent to \(new.account)"
                let change = PendingChange(
                    .set, "email", old.map { "\(text), instead of \($0.account)" } ?? text)
                return DryRunInfo(changes: old == new ? [] : [change])
            } answer: { body, _ in
                try await enable(body)
            },
            .change(API.emailDisable, .inItsTxn) { _, _ in
                _ = try await record()
                let text = "health events would no longer be sent by e-mail"
                return DryRunInfo(changes: [PendingChange(.delete, "email", text)])
            } answer: { _, call in
                try await disable(call.change)
            },
            .change(API.emailTest) { _, _ in
                let account = try await settings().account
                return DryRunInfo(changes: [], notes: ["test messages would go to \(account)"])
            } answer: { _, _ in
                try await test()
            },
        ]
    }

    private var store: any KeyValueStore { cluster.store }

    private func record() async throws -> KeyValue {
        let keys = try await store.identity().keys
        guard let found = try await store.get(keys.mail) else { throw Self.disabled }
        return found
    }

    private func settings() async throws -> StoredMail {
        try await RecordCoding.decode(StoredMail.self, from: record().value)
    }

    private func info() async throws -> EmailInfo {
        let stored = try await settings()
        let keys = try await store.identity().keys
        let state = try await store.get(keys.mailDelivery).map {
            try RecordCoding.decode(StoredDelivery.self, from: $0.value)
        }
        let account = stored.account
        var info = EmailInfo(
            server: account.server, from: account.from, to: account.to, tls: account.requiresTLS,
            delaySeconds: stored.delaySeconds)
        (info.user, info.problem) = (account.user, state?.problem?.message)
        info.sent = state?.takenMs.map(WebhookRoutes.time)
        var delivery = MailDelivery(settings: stored, state: state)
        info.waiting = try await delivery.waiting(in: log).events.count
        return info
    }

    /// New settings take over the unsent events, and replace a damaged record.
    private func enabling(_ request: EmailReq) async throws -> (old: StoredMail?, new: StoredMail) {
        var new = try StoredMail(validating: request)
        _ = try await cluster.fresh()
        // An older gd2-rest could become the sender, and would send no e-mail.
        try await cluster.gates.require(.dependents)
        let keys = try await store.identity().keys
        let old = try await store.get(keys.mail).flatMap {
            try? RecordCoding.decode(StoredMail.self, from: $0.value)
        }
        if let old { new.after = old.after } else { new.after = await log.end().last }
        return (old, new)
    }

    private func enable(_ request: EmailReq) async throws {
        let (old, new) = try await enabling(request)
        guard old != new else { return }
        let keys = try await store.identity().keys
        let value = try RecordCoding.encode(new)
        _ = try await store.txn(if: [], then: [.put(key: keys.mail, value: value)])
    }

    private func disable(_ changeRequest: ChangeRequest) async throws {
        _ = try await cluster.fresh()
        _ = try await record()
        let keys = try await store.identity().keys
        let result = try await store.txn(
            if: changeRequest.conditions(keys),
            then: [.delete(key: keys.mail), .delete(key: keys.mailDelivery)]
                + changeRequest.keeping(keys, answer: StoredAnswer(status: 204)))
        if !result.succeeded { try await changeRequest.checkConditions(keys, store) }
    }

    /// Sends from several nodes, because any node can become the sender. Returns their names.
    private func test() async throws -> [String] {
        let account = try await settings().account
        let own = try await store.identity().peer
        let all: [Peer] = try cluster.current().peers.values.filter { !$0.isWitness }
            .sorted { $0.name < $1.name }
        let ordered: [Peer] = all.filter { $0.id == own } + all.filter { $0.id != own }
        let peers = Array(ordered.prefix(Limits.mailTestNodes))
        let failures = await peers.gather { peer -> [(String, [String])] in
            do {
                try await sendTest(account, from: peer)
                return []
            } catch {
                let cause = (error as? GD2Error)?.message ?? "\(error)"
                return [(cause, [peer.name])]
            }
        }
        guard failures.isEmpty else {
            let nodes: [String: [String]] = Dictionary(failures) { $0 + $1 }
            let causes = nodes.map { "\($0.value.sorted().joined(separator: ", ")): \($0.key)" }
            throw GD2Error(.conflict, causes.sorted().joined(separator: "; "))
        }
        return peers.map(\.name).sorted()
    }

    private func sendTest(_ account: MailAccount, from peer: Peer) async throws {
        let message = MailMessage(
            id: UUID().uuidString, subject: "test from node \(peer.name)",
            text: "Node \(peer.name) can send health events to this address.\n")
        let post = try message.post(
            through: account, atMs: ServiceClock.system.unixMs(), isTest: true)
        let answers = await bricks.perform(
            WebhookCalls.send, post, on: [peer.id], within: Limits.callTimeout + post.extraTime)
        guard let answer = answers[peer.id] else { throw GD2Error(.unavailable, "no response") }
        _ = try answer.get()
    }
}

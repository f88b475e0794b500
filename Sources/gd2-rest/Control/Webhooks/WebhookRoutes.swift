import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// GD2's routes that manage webhooks, and a route for their delivery status.
struct WebhookRoutes: Sendable {
    let log: EventLog
    let cluster: ClusterAccess
    let bricks: NodeBricks

    var listed: [RouteHandler] {
        [
            .read(API.webhookList) { _ in try await hooks().map(\.url) },
            .read(API.webhookStatus) { _ in try await infos() },
            .change(API.webhookAdd, .inItsTxn) { body, _ in
                let spec = try WebhookSpec(body)
                _ = try await adding(spec)
                let url = spec.hook.url
                return DryRunInfo(changes: [
                    PendingChange(.create, "webhook/\(url)", "\(url) would receive all events")
                ])
            } answer: { body, call in
                try await add(WebhookSpec(body), call.change)
            },
            .change(API.webhookDelete, .inItsTxn) { body, _ in
                let url = try await known(WebhookSpec(body)).url
                return DryRunInfo(changes: [
                    PendingChange(
                        .delete, "webhook/\(url)", "\(url) would no longer receive events")
                ])
            } answer: { body, call in
                try await delete(WebhookSpec(body), call.change)
            },
            .change(API.webhookTest) { body, _ in
                let url = try WebhookSpec(body).hook.url
                return DryRunInfo(
                    changes: [], notes: ["each node would send a test event to \(url)"])
            } answer: { body, _ in
                try await test(WebhookSpec(body))
            },
        ]
    }

    private var store: any KeyValueStore { cluster.store }

    // MARK: Reads

    private func hooks() async throws -> [StoredWebhook] {
        let keys = try await store.identity().keys
        return try await store.list(prefix: keys.webhookList).values
            .map { try RecordCoding.decode(StoredWebhook.self, from: $0.value) }
            .sorted { $0.url < $1.url }
    }

    private func infos() async throws -> [WebhookInfo] {
        let keys = try await store.identity().keys
        let records = try await store.records(below: keys.webhooks)
        let list = keys.webhookList.dropFirst(keys.webhooks.count)
        var infos: [WebhookInfo] = []
        for (key, value) in records where key.hasPrefix(list) {
            let id = String(key.dropFirst(list.count))
            let sent = records[String(keys.delivery(id).dropFirst(keys.webhooks.count))]
            infos.append(
                try await info(
                    RecordCoding.decode(StoredWebhook.self, from: value),
                    sent.map { try RecordCoding.decode(StoredDelivery.self, from: $0) }
                        ?? StoredDelivery()))
        }
        return infos.sorted { $0.url < $1.url }
    }

    private func info(_ hook: StoredWebhook, _ sent: StoredDelivery) async throws -> WebhookInfo {
        var place = EventLog.Place()
        if let last = sent.last ?? hook.after {
            place = try await log.place(after: last) ?? EventLog.Place()
        }
        return WebhookInfo(
            url: hook.url, isSigned: hook.secret != nil,
            waiting: log.events(after: place).events.count,
            taken: sent.takenMs.map(Self.time), problem: sent.problem?.message,
            problemSince: sent.problem.map { Self.time($0.sinceMs) },
            failed: sent.refused.map { refusal in
                WebhookFailure(
                    id: refusal.event, name: refusal.name, time: Self.time(refusal.atMs),
                    error: refusal.message)
            })
    }

    static func time(_ ms: Int64) -> String {
        Date(timeIntervalSince1970: Double(ms) / 1_000).formatted(.iso8601)
    }

    // MARK: Changes

    private func known(_ spec: WebhookSpec) async throws -> StoredWebhook {
        let keys = try await store.identity().keys
        guard let found = try await store.get(keys.webhook(spec.id)) else {
            throw GD2Error(
                .notFound,
                "webhook \(spec.hook.url) does not exist; see glustercli events webhook list"
            )
        }
        return try RecordCoding.decode(StoredWebhook.self, from: found.value)
    }

    /// Checks that the webhook can be added, and returns the store's keys.
    private func adding(_ spec: WebhookSpec) async throws -> StoreKeys {
        _ = try await cluster.fresh()
        try await cluster.gates.require(.events)
        let keys = try await store.identity().keys
        let found = try await store.list(prefix: keys.webhookList).values
        guard !found.contains(where: { $0.key == keys.webhook(spec.id) }) else {
            throw GD2Error(.conflict, "webhook \(spec.hook.url) already exists")
        }
        guard found.count < Limits.webhooksMax else {
            throw GD2Error(
                .conflict, "the cluster already has the maximum of \(Limits.webhooksMax) webhooks")
        }
        return keys
    }

    private func add(_ spec: WebhookSpec, _ changeRequest: ChangeRequest) async throws {
        let keys = try await adding(spec)
        var hook = spec.hook
        hook.after = await log.end().last
        let key = keys.webhook(spec.id)
        let result = try await store.txn(
            if: [.createRevision(key: key, equals: 0)] + changeRequest.conditions(keys),
            then: [
                .delete(key: keys.delivery(spec.id)),
                .put(key: key, value: try RecordCoding.encode(hook)),
            ] + changeRequest.keeping(keys, answer: StoredAnswer(status: 200)))
        guard result.succeeded else {
            try await changeRequest.checkConditions(keys, store)
            throw GD2Error(.conflict, "webhook \(hook.url) already exists")
        }
    }

    private func delete(_ spec: WebhookSpec, _ changeRequest: ChangeRequest) async throws {
        _ = try await cluster.fresh()
        _ = try await known(spec)
        let keys = try await store.identity().keys
        let result = try await store.txn(
            if: changeRequest.conditions(keys),
            then: [.delete(key: keys.webhook(spec.id)), .delete(key: keys.delivery(spec.id))]
                + changeRequest.keeping(keys, answer: StoredAnswer(status: 204)))
        if !result.succeeded { try await changeRequest.checkConditions(keys, store) }
    }

    /// Sends a test event from every node, because any node can become the sender.
    private func test(_ spec: WebhookSpec) async throws {
        let state = try cluster.current()
        var generator = SystemRandomNumberGenerator()
        let event = EventInfo(
            id: TransactionID(using: &generator).description, name: "test", data: [:],
            origin: try await store.identity().peer.description,
            timestamp: Date().formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true)))
        let post = try await EventRequest.post(event, to: spec.hook, at: Date())
        let answers = await bricks.perform(WebhookCalls.send, post, on: Set(state.peers.keys))
        let failures = answers.compactMap { peer, answer -> String? in
            let name = state.peers[peer]?.name ?? "\(peer)"
            switch answer {
            case .success(200..<300): return nil
            case .success(let status):
                return "\(name): \(spec.hook.url) returned HTTP status \(status)"
            case .failure(let error): return "\(name): \(error.message)"
            }
        }
        guard failures.isEmpty else {
            throw GD2Error(.conflict, failures.sorted().joined(separator: "; "))
        }
    }
}

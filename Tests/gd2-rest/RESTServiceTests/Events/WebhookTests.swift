import Crypto
import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import Logging
import RESTAPI
import StoreAPI
import StoreTesting
import TemporaryFolder
import Testing

@testable import RESTControl

struct WebhookTests {
    private static let hook = StoredWebhook(url: "http://r/", token: nil, secret: nil)

    /// Calls `body` with a log of `count` events and their IDs.
    private static func with(
        events count: Int, _ body: (EventLog, [String], FakeCluster) async throws -> Void
    ) async throws {
        try await TemporaryFolder.with { directory in
            let identity = StoreIdentity(
                cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
            let store = InMemoryStore(identity: identity)
            var ids: [String] = []
            for _ in 0..<count {
                let event = StoredEvent(.volumeCreated, ["volume.name": "gv0"])
                ids.append(event.id)
                let put = try identity.keys.putting(
                    StoredEvents(atMs: 1, events: [event]), by: identity.peer)
                _ = try await store.txn(if: [], then: [put])
            }
            let log = EventLog(store: store, file: directory + "/x", log: Logger(label: "test"))
            _ = await log.end()
            try await body(log, ids, FakeCluster(store: store, identity: identity))
        }
    }

    private static func ids(_ receiver: FakeCluster) async -> [String?] {
        await receiver.events.map { $0.headers["webhook-id"] }
    }

    @Test func retriesAFailedDeliveryBeforeLaterEvents() async throws {
        try await Self.with(events: 3) { log, ids, receiver in
            await receiver.set(webhookStatuses: [200, 503, 0])
            var delivery = Delivery(hook: Self.hook, state: nil)
            await delivery.send(log, at: .system, by: receiver)
            #expect(delivery.state.last == ids[0])
            #expect(delivery.state.problem?.message == "http://r/ returned HTTP status 503")
            await delivery.send(log, at: .system, by: receiver)
            #expect(delivery.state.problem?.message == "no route")
            // Simulate another node taking over the delivery.
            var next = Delivery(hook: Self.hook, state: delivery.state)
            await next.send(log, at: .system, by: receiver)
            #expect(next.state.problem == nil && next.state.last == ids[2])
            #expect(await Self.ids(receiver) == [ids[0], ids[1], ids[1], ids[1], ids[2]])
            await next.send(log, at: .system, by: receiver)
            #expect(await receiver.events.count == 5)
        }
    }

    @Test func recordsARejectedEventAndSendsTheNext() async throws {
        try await Self.with(events: 2) { log, ids, receiver in
            await receiver.set(webhookStatuses: [400])
            var delivery = Delivery(hook: Self.hook, state: nil)
            await delivery.send(log, at: .system, by: receiver)
            #expect(delivery.state.refused.map(\.event) == [ids[0]])
            #expect(delivery.state.last == ids[1])
        }
    }

    @Test func sendsALongBacklogInBatches() async throws {
        try await Self.with(events: Limits.eventsSent + 5) { log, ids, receiver in
            var delivery = Delivery(hook: Self.hook, state: nil)
            await delivery.send(log, at: .system, by: receiver)
            #expect(delivery.hasMore)
            await delivery.send(log, at: .system, by: receiver)
            #expect(!delivery.hasMore)
            #expect(await Self.ids(receiver) == ids)
        }
    }

    @Test func reportsEventsThatExpiredBeforeDelivery() async throws {
        try await Self.with(events: 1) { log, ids, receiver in
            await receiver.set(webhookStatuses: [503])
            var hook = Self.hook
            hook.after = "gone"
            var delivery = Delivery(hook: hook, state: nil)
            await delivery.send(log, at: .system, by: receiver)
            await delivery.send(log, at: .system, by: receiver)
            #expect(delivery.state.refused.count == 1 && delivery.state.refused[0].event == nil)
            #expect(delivery.state.last == ids[0])
        }
    }

    @Test func signaturesFollowTheStandardWebhooksSpec() async throws {
        let event = EventInfo(id: "e1", name: "test", data: [:], origin: "p", timestamp: "t")
        let secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
        let hook = StoredWebhook(url: "http://r/", token: nil, secret: secret)
        let post = try await EventRequest.post(
            event, to: hook, at: Date(timeIntervalSince1970: 1_614_265_330))
        let signature = EventRequest.signature("e1", 1_614_265_330, post.body, secret: secret)
        #expect(post.headers["webhook-signature"] == signature)
        // The signature that Svix's libraries produce.
        #expect(
            EventRequest.signature(
                "msg_p5jXN8AQM9LWM0D4loKWxJek", 1_614_265_330, #"{"test": 2432232314}"#,
                secret: secret) == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
        #expect(post.headers["authorization"]?.hasPrefix("bearer ey") == true)
        #expect(post.body == #"{"id":"e1","name":"test","origin":"p","timestamp":"t"}"#)
        let short = try await EventRequest.post(
            event, to: StoredWebhook(url: "http://r/", token: nil, secret: "s"), at: Date())
        let token = try #require(short.headers["authorization"]).dropFirst("bearer ".count)
        let parts = token.split(separator: ".")
        let code = HMAC<SHA256>.authenticationCode(
            for: Data(parts.prefix(2).joined(separator: ".").utf8),
            using: SymmetricKey(data: Data("s".utf8)))
        let base64 = Data(code).base64EncodedString().replacing("+", with: "-")
            .replacing("/", with: "_").replacing("=", with: "")
        #expect(parts.last.map(String.init) == base64)
        let open = try await EventRequest.post(
            event, to: StoredWebhook(url: "http://r/", token: "abc", secret: nil), at: Date())
        #expect(open.headers["authorization"] == "bearer abc")
        #expect(open.headers["webhook-signature"] == nil)
    }

    @Test(arguments: [
        "hooks.example/x", "ftp://hooks.example", "http://", "", "https://me:word@hooks.example/",
    ])
    func rejectsAnInvalidURL(url: String) {
        #expect(throws: GD2Error.self) { try WebhookSpec(WebhookReq(url: url)) }
    }

    @Test func equivalentURLsHaveTheSameID() throws {
        let known = try WebhookSpec(WebhookReq(url: "https://hooks.example/A?b=C")).id
        #expect(try WebhookSpec(WebhookReq(url: " HTTPS://Hooks.Example/A?b=C\r\n")).id == known)
        #expect(try WebhookSpec(WebhookReq(url: "https://hooks.example/a?b=C")).id != known)
    }

    @Test func webhooksAreAddedListedAndDeleted() async throws {
        try await RESTFixture.with { rest in
            let path = "/v1/events/webhook"
            let body = #"{"url": "http://r:9000/x", "secret": "s"}"#
            #expect(try await rest.send(.post, path, body: body).status == 200)
            #expect(try await rest.send(.post, path, body: body).status == 409)
            #expect(try await rest.send(.get, path).value([String].self) == ["http://r:9000/x"])
            let infos = try await rest.send(.get, path + "/status").value([WebhookInfo].self)
            #expect(infos.map(\.isSigned) == [true] && infos.map(\.waiting) == [0])
            #expect(try await rest.send(.delete, path, body: body).status == 204)
            #expect(try await rest.send(.delete, path, body: body).status == 404)
            #expect(try await rest.send(.get, path).value([String].self).isEmpty)
        }
    }
}

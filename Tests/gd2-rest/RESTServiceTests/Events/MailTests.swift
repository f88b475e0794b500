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

struct MailTests {
    private static let account = MailAccount(server: "smtp://m.invalid", from: "a@b", to: ["c@d"])

    /// A delivery with its event log and a fake server.
    private struct Site {
        let identity = StoreIdentity(
            cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
        let store: InMemoryStore
        let log: EventLog
        let server: FakeCluster
        var delivery = MailDelivery(
            settings: StoredMail(account: MailTests.account, delaySeconds: 90), state: nil)

        init(_ directory: String) {
            store = InMemoryStore(identity: identity)
            log = EventLog(store: store, file: directory + "/x", log: Logger(label: "test"))
            server = FakeCluster(store: store, identity: identity)
        }

        /// Returns the number of delivery attempts so far.
        @discardableResult
        mutating func run(at seconds: Int, _ events: StoredEvent...) async throws -> Int {
            if !events.isEmpty {
                let put = try identity.keys.putting(
                    StoredEvents(atMs: 1, events: events), by: identity.peer)
                _ = try await store.txn(if: [], then: [put])
            }
            _ = await log.end()
            let clock = ServiceClock(now: { .seconds(seconds) }, unixMs: { 0 }, sleep: { _ in })
            await delivery.send(log, at: clock, by: server)
            return await server.events.count
        }
    }

    private static func node(_ event: String = "health.problem") -> StoredEvent {
        let data = [
            "finding.id": "1", "code": "PEER_SILENT", "severity": "error", "peer.name": "h3",
        ]
        return StoredEvent(event, gluster: nil, data)
    }

    private static func volume(_ name: String) -> StoredEvent {
        let data = ["volume.id": name, "volume.name": name, "condition": "degraded"]
        return StoredEvent("volume.health.changed", gluster: nil, data)
    }

    @Test func aDeadNodeIsOneMessage() async throws {
        try await TemporaryFolder.with { directory in
            var site = Site(directory)
            let counts = [
                try await site.run(at: 0, Self.volume("a"), Self.node()),
                try await site.run(at: 75, Self.volume("b")),
                try await site.run(at: 150, StoredEvent(.volumeCreated, [:])),
                try await site.run(at: 165),
                try await site.run(at: 200, StoredEvent(.volumeCreated, [:])),
                try await site.run(at: 900),
            ]
            #expect(counts == [0, 0, 0, 1, 1, 1])
            let body = await site.server.events.first?.body ?? ""
            #expect(body.contains("error: PEER_SILENT (node h3) and 2 more"))
        }
    }

    @Test func constantEventsDoNotPostponeAMessageForever() async throws {
        try await TemporaryFolder.with { directory in
            var site = Site(directory)
            for minute in 0...6 {
                let count = try await site.run(at: 60 * minute, Self.node())
                #expect(count == minute / 6)
            }
        }
    }

    @Test func aRetryHasTheLatestStateAndATakeoverRepeatsNothing() async throws {
        try await TemporaryFolder.with { directory in
            var site = Site(directory)
            await site.server.set(webhookStatuses: [0])
            try await site.run(at: 0, Self.node())
            try await site.run(at: 90)
            try await site.run(at: 105, Self.node("health.resolved"))
            #expect(site.delivery.state.problem != nil)
            try await site.run(at: 150)
            #expect(site.delivery.state.problem == nil)
            site.delivery = MailDelivery(
                settings: site.delivery.settings, state: site.delivery.state)
            for time in [200, 900] { try await site.run(at: time) }
            let bodies = await site.server.events.map(\.body)
            #expect(bodies.map { $0.contains("resolved: PEER_SILENT") } == [false, true])
        }
    }

    @Test func aSubjectStaysOnItsLine() {
        let message = MailMessage(id: "1", subject: "ä\r\nb", text: "ä\n")
        let text = message.encoded(Self.account, atMs: 0)
        #expect(text.hasPrefix("Date: Thu, 01 Jan 1970 00:00:00 +0000\r\n"))
        #expect(text.contains("\r\nSubject: [gd2] ???b\r\n"))
        #expect(text.hasSuffix("\r\n\r\nw6QNCg==\r\n"))
    }

    @Test func invalidSettingsAreRejected() throws {
        let valid = EmailReq(server: "SMTP://[::1]:587/", from: "a@b", to: ["c+d@e.f"])
        #expect(try StoredMail(validating: valid).account.server == "smtp://[::1]:587")
        let mistakes: [(inout EmailReq) -> Void] = [
            { $0.server = "m.invalid" }, { $0.server = "smtp://u:p@m.invalid" },
            { $0.server = "smtp://m.invalid:70000" }, { $0.to = [] }, { $0.to = ["c@d\r\n"] },
            { $0.from = "Ann <a@b>" }, { $0.user = "u" }, { $0.password = "p" },
            { ($0.user, $0.password, $0.tls) = ("u", "p", false) },
            { $0.caCertificates = "ca.pem" }, { $0.delaySeconds = 0 },
        ]
        for mistake in mistakes {
            var request = valid
            mistake(&request)
            #expect(throws: GD2Error.self, "\(request)") { try StoredMail(validating: request) }
        }
    }

    @Test func settingsAreStoredAndDeleted() async throws {
        try await RESTFixture.with { rest in
            let path = "/v1/events/email"
            let body = #"{"server": "smtps://m.invalid", "from": "a@b", "to": ["c@d"]}"#
            #expect(try await rest.send(.post, path + "?dry-run=true", body: body).status == 200)
            #expect(try await rest.send(.get, path).status == 404)
            #expect(try await rest.send(.post, path, body: body).status == 200)
            let info = try await rest.send(.get, path).value(EmailInfo.self)
            #expect(info.tls && info.delaySeconds == 90 && info.waiting == 0)
            #expect(try await rest.send(.delete, path).status == 204)
            #expect(try await rest.send(.get, path).status == 404)
        }
    }
}

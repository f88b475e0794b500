import GlusterModel
import HTTPTypes
import Logging
import RESTAPI
import StoreAPI
import StoreTesting
import TemporaryFolder
import TestTiming
import Testing

@testable import RESTControl

@Suite struct EventTests {
    private static func events(_ rest: RESTFixture, after: String? = nil) async throws
        -> [EventInfo]
    {
        let answer = try await rest.send(
            .get, "/v1/events" + (after.map { "?after=\($0)" } ?? ""))
        #expect(answer.status == 200)
        return try answer.value([EventInfo].self)
    }

    /// Waits until at least `count` events follow `after`, and returns them.
    private static func waitFor(_ count: Int, _ rest: RESTFixture, after: String? = nil)
        async throws -> [EventInfo]
    {
        try await until { try await events(rest, after: after).count >= count }
        return try await events(rest, after: after)
    }

    @Test func volumeLifecycleEventsArriveInOrder() async throws {
        try await RESTFixture.with(steps: SetOfThree.Nodes()) { rest in
            let peer = try await rest.store.identity().peer
            let body = """
                {"name": "gv0", "subvols": [{"type": "distribute",
                    "bricks": [{"peerid": "\(peer)", "path": "/b/gv0"}]}]}
                """
            #expect(try await rest.send(.post, "/v1/volumes", body: body).status == 201)
            let options = #"{"options": {"performance.cache-size": "64MB"}}"#
            let set = try await rest.send(.post, "/v1/volumes/gv0/options", body: options)
            #expect(set.status == 200)
            let first = try await Self.waitFor(2, rest)
            #expect(first.map(\.name) == ["volume.created", "volume.options.set"])
            #expect(first.allSatisfy { $0.data?["volume.name"] == "gv0" })
            #expect(first.map(\.gluster) == ["VOLUME_CREATE", "VOLUME_SET"])
            #expect(first.last?.data?["performance.cache-size"] == "64MB")
            #expect(first.allSatisfy { $0.origin == "\(peer)" })
            let time = #/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/#
            #expect(first.allSatisfy { $0.timestamp.wholeMatch(of: time) != nil })
            #expect(first.first?.by == "uid 0")
            let deleted = try await rest.send(.delete, "/v1/volumes/gv0")
            #expect(deleted.status == 204)
            let rest = try await Self.waitFor(1, rest, after: first.last?.id)
            #expect(rest.map(\.name) == ["volume.deleted"])
        }
    }

    @Test func aReaderResumesAfterARecoveryRollsBackRevisions() async throws {
        try await TemporaryFolder.with { directory in
            let identity = StoreIdentity(
                cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
            func log(_ epoch: Epoch, _ names: [EventName]) async throws -> EventLog {
                var identity = identity
                identity.epoch = epoch
                let store = InMemoryStore(identity: identity)
                for name in names {
                    let events = StoredEvents(atMs: 1, events: [StoredEvent(name, [:])])
                    let put = try identity.keys.putting(events, by: identity.peer)
                    _ = try await store.txn(if: [], then: [put])
                }
                return EventLog(
                    store: store, file: directory + "/\(epoch)", log: Logger(label: "test"))
            }
            let before = try await log(Epoch(1), [.volumeCreated, .volumeStarted, .volumeStopped])
            // Like right after startup, the log has not received a view yet.
            let place = await before.end()
            #expect(place.last != nil)
            let after = try await log(Epoch(2), [.volumeCreated])
            let found = await Self.reading(after) { $0.events(after: place) }
            #expect(found.events.map(\.name) == ["volume.created"])
            let next = await Self.reading(after) { $0.events(after: found.place) }
            #expect(next.events.isEmpty && next.place.revision < place.revision)
        }
    }

    @Test func aReaderResumesOnALogThatIsNotLoadedYet() async throws {
        try await TemporaryFolder.with { directory in
            let identity = StoreIdentity(
                cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
            let store = InMemoryStore(identity: identity)
            let reported = [StoredEvent(.volumeCreated, [:]), StoredEvent(.volumeStarted, [:])]
            for event in reported {
                let put = try identity.keys.putting(
                    StoredEvents(atMs: 1, events: [event]), by: identity.peer)
                _ = try await store.txn(if: [], then: [put])
            }
            let log = EventLog(store: store, file: directory + "/x", log: Logger(label: "test"))
            let place = try #require(try await log.place(after: reported[0].id))
            #expect(log.events(after: place).events.map(\.id) == [reported[1].id])
            #expect(try await log.place(after: "x") == nil)
        }
    }

    /// Returns the result of `body` once the log contains an event.
    private static func reading<Answer: Sendable>(
        _ log: EventLog, _ body: @escaping @Sendable (EventLog) -> Answer
    ) async -> Answer {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { try? await log.run() }
            for await _ in log.changes() where !log.events(after: .init()).events.isEmpty { break }
            group.cancelAll()
            return body(log)
        }
    }

    @Test func listingAfterAnUnknownEventReturns404() async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(.get, "/v1/events?after=x")
            #expect(answer.status == 404)
        }
    }
}

import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreTesting
import TestTiming
import Testing

@testable import RESTControl

@Suite struct AuditTests {
    @Test func aDayThatDoesNotExistIsRejected() {
        #expect(ParsedTime("2028-02-29T23:30:00-05:00") != nil)
        #expect(ParsedTime("2026-02-31T00:00:00Z") == nil)
    }

    private static func stored(_ rest: RESTFixture) async throws -> [AuditInfo] {
        try await rest.store.list(prefix: rest.store.identity().keys.audit).values.map {
            try RecordCoding.decode(AuditInfo.self, from: $0.value)
        }
    }

    @Test func eachChangeHasOneRecord() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", bricksOn: [PeerID(high: 2, low: 2)])
            let ann = try await rest.addUser("ann", .operator)
            for (value, query) in [("5", ""), ("6", "?dry-run"), ("7", ""), ("x", "")] {
                _ = try await rest.send(
                    as: ann, .post, "/v1/volumes/gv0/options" + query,
                    body: #"{"options": {"network.ping-timeout": "\#(value)"}}"#)
            }
            _ = try await rest.send(as: ann, .delete, "/v1/volumes/gv0")
            let records = try await rest.send(.get, "/v1/audit?user=Ann").value([AuditInfo].self)
            #expect(
                records.map(\.result.rawValue).sorted() == ["denied", "done", "done", "failed"])
            #expect(
                records.allSatisfy {
                    ($0.from, $0.node, $0.object) == ("192.0.2.1", "n1", "volume/gv0")
                })
            #expect(
                records.first { $0.after == ["network.ping-timeout": "7"] }?.before == [
                    "network.ping-timeout": "5"
                ])
            #expect(
                try await rest.send(.get, "/v1/audit?since=2999-01-01T00:00:00Z").value(
                    [AuditInfo].self
                ).isEmpty)
            // The audit log does not run here, as if gd2-rest had died after each change.
            let stored = try await Self.stored(rest)
            #expect(stored.count { $0.object == "volume/gv0" } == 2)
            #expect(stored.contains { $0.action == API.userSet.description.name })
            #expect(stored.allSatisfy { $0.result == .begun })
        }
    }

    @Test func recordOfAnAsyncJobCompletesWithTheJob() async throws {
        try await RESTFixture.with(steps: SetOfThree.Nodes()) { rest in
            try await rest.addVolume("gv0", bricksOn: [PeerID(high: 2, low: 2)])
            let job = try await rest.send(.delete, "/v1/volumes/gv0?async").value(JobInfo.self)
            try await withThrowingTaskGroup(of: Void.self) { [audit = rest.audit] group in
                group.addTask { try await audit.run() }
                try await until { try await Self.stored(rest).first?.result != .begun }
                group.cancelAll()
            }
            let records = try await Self.stored(rest)
            #expect(records.map(\.id) == [job.id] && records.first?.result == .done)
            #expect(records.first?.before == ["state": "created", "brick.0": "n1:/bricks/gv0"])
        }
    }

    @Test func secretsAreNotRecorded() async throws {
        try await RESTFixture.with { rest in
            _ = try await rest.send(
                .post, "/v1/events/webhook", body: #"{"url": "http://a.invalid/x", "secret": "s"}"#)
            let records = try await rest.send(.get, "/v1/audit").value([AuditInfo].self)
            #expect(records.map(\.request) == [["url": "(hidden)", "secret": "(hidden)"]])
        }
    }

    @Test func recordsOfEarlierReleasesAreRedactedWhenListed() async throws {
        try await RESTFixture.with { rest in
            var old = AuditInfo(id: "a", time: "2026-01-01T00:00:00.000Z")
            old.after = ["features.s3plugin-seckey": "x", "token.1": "valid"]
            let keys = try await rest.store.identity().keys
            _ = try await rest.store.txn(if: [], then: [old.put(keys)])
            let records = try await rest.send(.get, "/v1/audit").value([AuditInfo].self)
            let shown = ["features.s3plugin-seckey": "(hidden)", "token.1": "valid"]
            #expect(records.first?.after == shown)
        }
    }

    @Test func deniedRequestsDoNotEvictChanges() {
        var (denied, done) = (AuditInfo(id: "a", time: ""), AuditInfo(id: "b", time: ""))
        (denied.result, done.result) = (.denied, .done)
        let flood = Array(repeating: denied, count: RESTControl.Limits.auditOthersKept + 1)
        #expect(AuditLog.surplus(of: flood + [done]) == [denied])
    }
}

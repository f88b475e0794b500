import BrickAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import TestTiming
import Testing
import Transaction

@testable import RESTControl

/// Changes that gd2-store makes, requested twice with the same idempotency key. JobRoutesTests and
/// e2e/jobs cover volume changes.
@Suite struct RepeatedRequestsTests {
    private static let body = #"{"addresses":["h2:24008"]}"#

    private static func key(_ text: String) throws -> HTTPFields {
        [try #require(HTTPField.Name(idempotencyHeader)): text]
    }

    @Test func repeatedPeerAddRunsOnceAndReplaysTheResponse() async throws {
        try await RESTFixture.with { rest in
            let once = try Self.key("once")
            let first = try await rest.send(.post, "/v1/peers", body: Self.body, headers: once)
            let second = try await rest.send(.post, "/v1/peers", body: Self.body, headers: once)
            #expect(first.status == 201 && second.status == 201)
            #expect(first.body == second.body && !first.body.isEmpty)
            #expect(first.headers[.location] == second.headers[.location])
            #expect(await rest.cluster.requests == ["add h2:24008 code="])
        }
    }

    @Test func concurrentDuplicatesRunOnce() async throws {
        try await RESTFixture.with { rest in
            let once = try Self.key("once")
            async let one = rest.send(.post, "/v1/peers", body: Self.body, headers: once)
            async let other = rest.send(.post, "/v1/peers", body: Self.body, headers: once)
            let answers = try await [one, other]
            #expect(answers.map(\.status) == [201, 201])
            #expect(await rest.cluster.requests.count == 1)
        }
    }

    @Test func repeatedPeerRemovalRunsOnce() async throws {
        try await RESTFixture.with { rest in
            let added = try await rest.send(.post, "/v1/peers", body: Self.body)
            let path = try #require(added.headers[.location])
            let once = try Self.key("gone")
            for _ in 0..<2 {
                #expect(try await rest.send(.delete, path, headers: once).status == 204)
            }
            #expect(try await rest.send(.delete, path).status == 404)
            #expect(await rest.cluster.requests.count { $0.hasPrefix("remove") } == 1)
        }
    }

    @Test func rejectsAKeyUsedForAnotherRequest() async throws {
        try await RESTFixture.with { rest in
            let once = try Self.key("once")
            _ = try await rest.send(.post, "/v1/peers", body: Self.body, headers: once)
            let other = try await rest.send(
                .post, "/v1/peers", body: #"{"addresses":["h3"]}"#, headers: once)
            #expect(other.status == 409)
            #expect(try other.error().errors.first?.message.contains("another request") == true)
        }
    }

    @Test func failedRequestRunsAgain() async throws {
        try await RESTFixture.with { rest in
            let once = try Self.key("once")
            let wrong = #"{"addresses":["h2"],"code":"wrong"}"#
            for _ in 0..<2 {
                let answer = try await rest.send(.post, "/v1/peers", body: wrong, headers: once)
                #expect(answer.status == 403)
            }
            #expect(await rest.cluster.requests.count == 2)
            let right = try await rest.send(.post, "/v1/peers", body: Self.body, headers: once)
            #expect(right.status == 201)
        }
    }

    @Test func onlyASuccessfulKeyIsReported() async throws {
        try await RESTFixture.with { rest in
            #expect(try await rest.send(.get, "/v1/requests?key=a%2Fb").status == 404)
            _ = try await rest.send(.post, "/v1/peers", body: Self.body, headers: Self.key("a/b"))
            #expect(try await rest.send(.get, "/v1/requests?key=a%2Fb").status == 204)
        }
    }

    /// Fails every step until it is reachable.
    private final class UnreachableNode: StepTarget {
        let isReachable = Mutex(false)

        func isAway(_: PeerID) async -> Bool { false }

        func run(_ command: StepCommand, on peer: PeerID) async throws {
            guard command.isUndo || isReachable.withLock({ $0 }) else {
                throw GD2Error(.unavailable, "connection refused")
            }
        }
    }

    @Test func undoneJobRunsAgainWithTheSameKey() async throws {
        let node = UnreachableNode()
        try await RESTFixture.with(steps: node) { rest in
            let once = try Self.key("once")
            let body = """
                {"name": "gv0", "subvols": [{"type": "distribute", "bricks": [
                    {"peerid": "n1", "path": "/bricks/gv0"}]}]}
                """
            let failed = try await rest.send(.post, "/v1/volumes", body: body, headers: once)
            #expect(failed.status == 503)
            node.isReachable.withLock { $0 = true }
            for _ in 0..<2 {
                let answer = try await rest.send(.post, "/v1/volumes", body: body, headers: once)
                #expect(answer.status == 201, "\(String(decoding: answer.body, as: UTF8.self))")
            }
        }
    }

    @Test func aRetryIsUnavailableWhileItsKeyCannotBeRead() async throws {
        let node = UnreachableNode()
        node.isReachable.withLock { $0 = true }
        try await RESTFixture.with(steps: node) { rest in
            let once = try Self.key("once")
            let body = """
                {"name": "gv0", "subvols": [{"type": "distribute", "bricks": [
                    {"peerid": "n1", "path": "/bricks/gv0"}]}]}
                """
            func create() async throws -> RESTFixture.Answer {
                try await rest.send(.post, "/v1/volumes", body: body, headers: once)
            }
            #expect(try await create().status == 201)
            // This also ends the watches, so gd2-rest first refuses changes for another reason.
            await rest.store.refuse([try await rest.store.identity().keys.requests])
            try await until {
                let response = try await create()
                try #require(response.status == 503)
                return try response.error().errors.first?.message.contains("cannot check") == true
            }
            await rest.store.refuse([])
            try await until { try await create().status == 201 }
        }
    }

    /// The store fails during the change, so the first request cannot write its outcome.
    @Test(arguments: [false, true])
    func keySurvivesAStoreOutage(succeeds: Bool) async throws {
        try await RESTFixture.with { rest in
            let mirror = rest.mirror
            let store = CutStore(rest.store, try await rest.store.identity().peer)
            let repeated = RepeatedRequests(
                store: store, mirror: mirror,
                jobs: JobPresenter(store: store, mirror: mirror, cluster: ClusterReader(mirror)),
                session: rest.session)
            func request() -> ChangeRequest {
                var request = ChangeRequest(by: "test")
                request.key = RequestKey(hash: "key", digest: "request")
                return request
            }
            _ = try? await repeated.once(request()) {
                store.isCut = true
                guard succeeds else { throw GD2Error(.unavailable, "no leader") }
                return RouteResponse(status: 201)
            }
            store.isCut = false
            let second = try await repeated.once(request()) { RouteResponse(status: 202) }
            #expect(second.status == (succeeds ? 201 : 202))
        }
    }

    /// gd2-rest dies before it stores the response, and the retry reaches another node.
    @Test(arguments: [false, true])
    func aRetryAfterACrashRunsOnlyIfNothingWasWritten(hasWritten: Bool) async throws {
        try await RESTFixture.with { rest in
            let (mirror, identity) = (rest.mirror, try await rest.store.identity())
            func send(_ change: (CutStore) async throws -> Void) async throws {
                let store = CutStore(rest.store, identity.peer)
                let repeated = RepeatedRequests(
                    store: store, mirror: mirror,
                    jobs: JobPresenter(
                        store: store, mirror: mirror, cluster: ClusterReader(mirror)),
                    session: rest.session)
                var request = ChangeRequest(by: "test")
                request.key = RequestKey(hash: "key", digest: "request")
                _ = try await repeated.once(request) {
                    try await change(store)
                    return RouteResponse(status: 201)
                }
            }
            let records = FeatureRecords(local: rest.nodes.local)
            try await send { store in
                if hasWritten { try await records.setSettings(["by": "first"], "demo") }
                store.isCut = true
            }
            // The reservation expires with the session.
            _ = try await rest.store.txn(if: [], then: [.delete(key: identity.keys.request("key"))])
            var code: ErrorCode?
            do {
                try await send { _ in try await records.setSettings(["by": "retry"], "demo") }
            } catch let error as GD2Error { code = error.code }
            #expect(code == (hasWritten ? .conflict : nil))
            #expect(try await records.settings("demo") == ["by": hasWritten ? "first" : "retry"])
            #expect(try await rest.store.list(prefix: identity.keys.requests).values.count == 1)
        }
    }

    /// A request without a job of its own, such as a snapshot restore, that fails while a job which
    /// it started is running.
    private struct InterruptedRequest {
        let rest: RESTFixture
        var job: JobRecord

        init(_ rest: RESTFixture, hasWritten: Bool = false) async throws {
            self.rest = rest
            job = JobRecord(
                id: JobID(high: 1, low: 2), operation: "restore-snapshot", object: "volume/gv0",
                by: "test", startedMs: Date.nowMs)
            job.owner = try await rest.session.require().id
            try await save()
            let failure = GD2Error(.unavailable, "not finished", fields: ["job": "\(job.id)"])
            let response = try? await send {
                let records = FeatureRecords(local: rest.nodes.local)
                if hasWritten { try await records.setSettings(["by": "first"], "demo") }
                throw failure
            }
            #expect(response == nil)
        }

        func end(_ state: JobRecord.State, isCommitted: Bool = false) async throws {
            var ended = self
            let code: ErrorCode = state == .cancelled ? .conflict : .unavailable
            let error = JobRecord.Failure(GD2Error(code, "the job's error"))
            ended.job = job.ended(state, error: state == .done ? nil : error, atMs: Date.nowMs)
            ended.job.isCommitted = isCommitted
            try await ended.save()
        }

        /// Returns "ran", or the error's code and message.
        func retry() async -> String {
            do {
                return try await send { RouteResponse(status: 201) }.status == 201 ? "ran" : ""
            } catch {
                let failure = GD2Error(converting: error)
                return "\(failure.code): \(failure.message)"
            }
        }

        private func save() async throws {
            let key = try await rest.store.identity().keys.job(job.id)
            _ = try await rest.store.txn(
                if: [], then: [.put(key: key, value: RecordCoding.encode(job))])
        }

        func send(_ change: () async throws -> RouteResponse) async throws -> RouteResponse {
            let (store, mirror) = (rest.store, rest.mirror)
            let repeated = RepeatedRequests(
                store: store, mirror: mirror,
                jobs: JobPresenter(store: store, mirror: mirror, cluster: ClusterReader(mirror)),
                session: rest.session)
            var request = ChangeRequest(by: "test")
            request.key = RequestKey(hash: "key", digest: "request")
            return try await repeated.once(request, change)
        }
    }

    @Test func aRetryWaitsForTheJobAndRunsAfterItsRollback() async throws {
        try await RESTFixture.with { rest in
            let request = try await InterruptedRequest(rest)
            async let outcome = request.retry()
            try await request.end(.failed)
            #expect(await outcome == "ran")
        }
    }

    @Test(arguments: [
        (JobRecord.State.done, true, false, "its job 00000000-0000-0001-0000-000000000002"),
        (.cancelled, false, false, "the job's error"),
        (.failed, true, false, "some or all of its changes"),
        (.failed, false, true, "some or all of its changes"),
    ])
    func aRetryDoesNotRepeatOrOverruleAnEarlierChange(
        state: JobRecord.State, isCommitted: Bool, hasWritten: Bool, words: String
    ) async throws {
        try await RESTFixture.with { rest in
            let request = try await InterruptedRequest(rest, hasWritten: hasWritten)
            try await request.end(state, isCommitted: isCommitted)
            let outcome = await request.retry()
            #expect(
                outcome.hasPrefix("\(ErrorCode.conflict)") && outcome.contains(words), "\(outcome)")
        }
    }

    /// The first request is paused beyond its reservation, and fails after a retry has succeeded.
    @Test func aLateFailureKeepsTheResponseOfARetry() async throws {
        try await RESTFixture.with { rest in
            let request = try await InterruptedRequest(rest)
            try await request.end(.failed)
            let key = try await rest.store.identity().keys.request("key")
            _ = try? await request.send {
                _ = try await rest.store.txn(if: [], then: [.delete(key: key)])
                _ = try await request.send { RouteResponse(status: 202) }
                throw GD2Error(.unavailable, "rolled back", fields: ["job": "\(request.job.id)"])
            }
            #expect(try await request.send { RouteResponse(status: 201) }.status == 202)
        }
    }

    @Test(arguments: ["/v1/peers/tokens", "/v1/peers/pair", "/v1/cluster/join"])
    func tokenPairAndJoinRoutesRejectKeys(path: String) async throws {
        try await RESTFixture.with { rest in
            let answer = try await rest.send(
                .post, path, body: #"{"token":"x"}"#, headers: Self.key("once"))
            #expect(answer.status == 400)
            #expect(await rest.cluster.requests.isEmpty)
        }
    }
}

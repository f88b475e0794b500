import EventLoops
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import TestTiming
import Testing

@testable import RESTControl

@Suite struct OverloadTests {
    private static let own = PeerID(high: 2, low: 2)
    private static let other = PeerID(high: 7, low: 7)
    private static let work = Duration.seconds(777)

    private static func mark(_ isOverloaded: Bool, _ rest: RESTFixture) async throws {
        let key = try await rest.store.identity().keys.alive(own)
        let value = try RecordCoding.encode(StoredCheckIn(isOverloaded: isOverloaded))
        try await rest.put([.put(key: key, value: value)])
    }

    private static func addPeers(_ count: Int, _ rest: RESTFixture) async throws {
        for number in 7..<7 + count { try await rest.addPeer("n\(number)", number: UInt64(number)) }
    }

    @Test func aMarkRefusesChangesWithoutAWrite() async throws {
        try await RESTFixture.with { rest in
            try await Self.mark(true, rest)
            let (before, body) = (await rest.store.revision, #"{"zone":"z1"}"#)
            async let sent = rest.send(.post, "/v1/peers/n1", body: body)
            try await rest.clock.untilPending(RESTControl.Limits.busyPause)
            rest.clock.advance(by: RESTControl.Limits.busyPause)
            let answer = try await sent
            #expect(answer.status == 429 && answer.headers[.retryAfter] == "1")
            #expect(await rest.store.revision == before)
            #expect(try await rest.send(.get, "/v1/volumes").status == 200)
            #expect(try await rest.send(.delete, "/v1/peers/absent").status == 404)
            let found = try await rest.send(.get, "/v1/doctor").value(DoctorInfo.self)
            let codes = Set(found.findings.map(\.code))
            #expect(codes.isSuperset(of: ["STORE_OVERLOADED", "CHANGES_REFUSED"]))
            try await Self.mark(false, rest)
            #expect(try await rest.send(.post, "/v1/peers/n1", body: body).status == 200)
        }
    }

    @Test(arguments: [("z1", true), ("z2", false)])
    func aRepeatedChangeGetsItsResultDuringAnOverload(zone: String, isSame: Bool) async throws {
        try await RESTFixture.with { rest in
            let key: HTTPFields = [
                try #require(HTTPField.Name(idempotencyHeader)): "key-0123456789"
            ]
            let (path, body) = ("/v1/peers/n1", #"{"zone":"z1"}"#)
            #expect(try await rest.send(.post, path, body: body, headers: key).status == 200)
            try await Self.mark(true, rest)
            async let sent = rest.send(.post, path, body: #"{"zone":"\#(zone)"}"#, headers: key)
            try await rest.clock.untilPending(RESTControl.Limits.busyPause)
            rest.clock.advance(by: RESTControl.Limits.busyPause)
            let answer = try await sent
            #expect(answer.status == (isSame ? 200 : 409))
        }
    }

    @Test func aSlowChangeDelaysOnlyItsOwnVolume() async throws {
        try await RESTFixture.with { rest in
            try await Self.addPeers(10, rest)
            let clock = ManualClock()
            let gate = ChangeGate(mirror: rest.mirror, clock: clock.service)
            let change: @Sendable (String, Bool) async -> ErrorCode? = { volume, isSlow in
                do {
                    try await gate.admitting("VolumeOptions", volume: volume) {
                        () async throws -> Void in
                        if isSlow { try await clock.sleep(for: Self.work) }
                    }
                    return nil
                } catch { return GD2Error(converting: error).code }
            }
            async let slow = change("a", true)
            try await clock.untilPending(Self.work)
            async let late = change("a", false)
            try await clock.untilPending(RESTControl.Limits.turnWait)
            let elsewhere = await change("b", false)
            clock.advance(by: RESTControl.Limits.turnWait)
            let refusal = await late
            #expect(elsewhere == nil && refusal == .tooManyRequests)
            clock.advance(by: Self.work)
            let first = await slow
            let next = await change("a", false)
            #expect(first == nil && next == nil)
            #expect(gate.refusedAgo == nil)
        }
    }

    @Test func aReleasedSlotGoesToTheWaiter() async throws {
        let (clock, slots) = (ManualClock(), Slots(1))
        let first = await slots.take(until: Self.work, on: clock.service)
        async let waiting = slots.take(until: Self.work, on: clock.service)
        try await clock.untilPending(Self.work)
        slots.release()
        let second = await waiting
        let third = await slots.take(until: .zero, on: clock.service)
        #expect(first && second && !third)
    }

    @Test func aNodeKeepsItsRolesUntilAfterTheOverload() async throws {
        try await RESTFixture.with { rest in
            try await Self.addPeers(1, rest)
            try await rest.setAlive(Self.other)
            try await Self.mark(true, rest)
            let overload = StoreOverload(mirror: rest.mirror, clock: rest.clock.service)
            #expect(overload.refresh().voters == [Self.own])
            let key = try await rest.store.identity().keys.alive(Self.other)
            try await rest.put([.delete(key: key)])
            try await Self.mark(false, rest)
            let roles = ClusterRoles([], overload: overload)
            let (state, view) = (ClusterReader(rest.mirror).current, rest.mirror.view)
            #expect(roles.workers(1, among: [Self.other], state, view) == [Self.other])
            rest.clock.advance(by: RESTControl.Limits.overloadGrace)
            #expect(roles.workers(1, among: [Self.other], state, view).isEmpty)
        }
    }

    @Test func oneSlowVoterBlocksNeitherChangesNorFailoverForLong() async throws {
        try await RESTFixture.with { rest in
            try await Self.mark(true, rest)
            let clock = ManualClock()
            let overload = StoreOverload(mirror: rest.mirror, clock: clock.service)
            #expect(overload.refresh().refusesChanges)
            clock.advance(by: RESTControl.Limits.oneSlowVoter)
            #expect(!overload.refresh().refusesChanges && overload.refresh().holdsFailover)
            clock.advance(by: RESTControl.Limits.overloadHoldMax)
            #expect(!overload.refresh().holdsFailover && overload.refresh().voters == [Self.own])
        }
    }

    @Test func aFanOutIsBoundedAndOmitsLateNodes() async throws {
        try await RESTFixture.with { rest in
            let peers = Set((0..<1_000).map { PeerID(high: 9, low: UInt64($0)) })
            let (nodes, clock, most) = (rest.nodes, rest.clock, RESTControl.Limits.nodesAtOnce)
            let all = await nodes.fanOut(to: peers) { _ in true }
            #expect(all.count == peers.count)
            async let slow = nodes.fanOut(to: peers) { _ -> Bool in
                try? await clock.sleep(for: Self.work)
                return true
            }
            try await until { clock.pending.count(where: { $0 == Self.work }) == most }
            clock.advance(by: Self.work)
            let called = await slow
            #expect(called.count == most)
        }
    }

    @Test func onlyARecentGoodProbeIsReused() async throws {
        try await RESTFixture.with { rest in
            let local = rest.nodes.local
            for isUp in [true, false, true] {
                let state = PeerState(
                    peer: Self.other, isReachable: isUp, role: .voter, seenAgo: .seconds(1))
                await rest.cluster.set(states: [state])
                _ = await local.peers(certainOf: [])
                #expect(local.wereAllReachable == isUp)
            }
            rest.clock.advance(by: RESTControl.Limits.writableFor)
            #expect(!local.wereAllReachable)
        }
    }

    @Test func checkInsReplaceProbesInAWideCluster() async throws {
        try await RESTFixture.with { rest in
            try await Self.addPeers(RESTControl.Limits.nodesAtOnce, rest)
            let offline = await rest.nodes.probes(of: [Self.other])
            #expect(offline[Self.other]?.isReachable == false)
            try await rest.setAlive(Self.other)
            let before = await rest.cluster.peersAsked
            let online = await rest.nodes.probes(of: [Self.other])
            #expect(online.isEmpty)
            #expect(await rest.cluster.peersAsked == before)
        }
    }
}

import EtcdAPI
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import StoreAPI
import SwiftProtobuf
import Synchronization
import TemporaryFolder
import TestTiming
import Testing

@testable import StoreService

/// The route to the store is replaced when it is lost, and never leads to another store.
@Suite struct UpstreamTests {
    /// Dummy connections, and the simulated store response for each one.
    private final class Ends: Sendable {
        let own: RouteConnections.Client
        let others: [PeerID: RouteConnections.Client]
        /// Each store's epoch, or 0 if it has lost the cluster. A store without an entry is
        /// unreachable.
        private let epochs = Mutex<[ObjectIdentifier: UInt64]>([:])
        let term = Mutex<UInt64>(1)
        let probed = Mutex<PeerID?>(nil)
        /// While set, a read of the local etcd does not return.
        let isOwnHeld = Atomic(false)
        private let failed = Mutex<[ObjectIdentifier: Int]>([:])

        init(_ peers: [PeerID]) throws {
            own = try Self.client()
            others = try Dictionary(uniqueKeysWithValues: peers.map { ($0, try Self.client()) })
        }

        private static func client() throws -> RouteConnections.Client {
            RouteConnections.Client(
                transport: try HTTP2ClientTransport.Posix(
                    target: .unixDomainSocket(path: "/nonexistent/socket"),
                    transportSecurity: .plaintext))
        }

        func set(_ client: RouteConnections.Client?, _ epoch: UInt64?) {
            guard let client else { return }
            epochs.withLock { $0[ObjectIdentifier(client)] = epoch }
        }

        func failures(of peer: PeerID) -> Int {
            others[peer].flatMap { client in failed.withLock { $0[ObjectIdentifier(client)] } } ?? 0
        }

        func read(_ client: RouteConnections.Client) async throws -> Etcdserverpb_RangeResponse {
            if client === own, isOwnHeld.load(ordering: .relaxed) {
                try await until { !isOwnHeld.load(ordering: .relaxed) }
            }
            guard let epoch = epochs.withLock({ $0[ObjectIdentifier(client)] }) else {
                failed.withLock { $0[ObjectIdentifier(client), default: 0] += 1 }
                throw RPCError(code: .unavailable, message: "no answer")
            }
            guard epoch > 0 else { return .init() }
            let value = try RecordCoding.encode(StoredEpoch(Epoch(epoch)))
            return .with {
                $0.header.raftTerm = term.withLock { $0 }
                $0.kvs = [.with { $0.value = Data(value) }]
            }
        }
    }

    private struct Node {
        let ends: Ends
        let upstream: Upstream
        let state: StoreState
        let time = TestTime()
        let voters: [PeerID]

        /// Runs `body` on a node that has a local etcd and `others` other voters.
        static func with(others: UInt64 = 2, _ body: (Node) async throws -> Void) async throws {
            try await TemporaryFolder.with { directory in
                var identity = try NodeIdentity.prepare(directory: directory)
                identity.hasStore = true
                identity.epoch = Epoch(2)
                try await body(try Node(identity, others))
            }
        }

        private init(_ identity: NodeIdentity, _ others: UInt64) throws {
            voters = (0..<others).map { PeerID(high: 7, low: 2 + $0) }
            let ends = try Ends(voters)
            self.ends = ends
            state = StoreState(identity: identity)
            let known = voters.map { KnownVoters.Voter(peer: $0, addresses: ["10.0.0.2"]) }
            let time = time
            upstream = Upstream(
                RouteConnections(
                    direct: [(.own, ends.own)], through: { ends.others[$0.id] },
                    read: { client, _ in try await ends.read(client) },
                    probe: { peer in ends.probed.withLock { $0 = peer } }),
                peers: PeerDirectory(own: identity.peer, cluster: identity.cluster, voters: known),
                store: state, log: TestNode.log, now: { time.now },
                // With the system clock, a search would expire on a busy machine.
                searchClock: ManualClock().service, runsMember: { true })
        }
    }

    @Test func failsOverUntilTheLocalEtcdIsBack() async throws {
        try await Node.with { node in
            node.ends.set(node.ends.own, 2)
            await node.upstream.refresh()
            #expect(node.upstream.answersDirectly)

            node.ends.set(node.ends.own, nil)
            let second = node.ends.others[node.voters[1]]
            node.ends.set(second, 2)
            await node.upstream.refresh()
            #expect(node.upstream.answers && !node.upstream.answersDirectly)
            #expect(node.upstream.client === second)

            node.ends.set(node.ends.own, 2)
            node.time.advance(by: .seconds(3))
            await node.upstream.refresh()
            #expect(node.upstream.answersDirectly)
        }
    }

    @Test(arguments: [false, true])
    func watchMessagesReplaceChecksOfACrowdedClustersRoute(makesCall: Bool) async throws {
        try await Node.with(others: 101) { node in
            node.ends.set(node.ends.others[node.voters[0]], 2)
            await node.upstream.refreshUnlessFed()
            node.upstream.noteWatchMessage()
            node.ends.set(node.ends.others[node.voters[0]], nil)
            await node.upstream.refreshUnlessFed()
            #expect(node.upstream.answers && node.ends.failures(of: node.voters[0]) == 0)

            if makesCall {
                try await node.upstream.calling {}
            } else {
                node.time.advance(by: StoreService.Limits.fedFor)
            }
            await node.upstream.refreshUnlessFed()
            #expect(!node.upstream.answers)
        }
    }

    @Test func callOnALostRouteFails() async throws {
        try await Node.with { node in
            node.ends.set(node.ends.own, 2)
            await node.upstream.refresh()
            let (begun, beginning) = AsyncStream.makeStream(of: Void.self)
            let upstream = node.upstream
            async let call = upstream.calling {
                beginning.finish()
                try await hangUntilCancelled()
            }
            for await _ in begun {}
            node.ends.set(node.ends.own, nil)
            node.ends.set(node.ends.others[node.voters[0]], 2)
            await node.upstream.refresh()
            do {
                try await call
                Issue.record("the call goes on")
            } catch let error as RPCError {
                #expect(error.code == .deadlineExceeded, "it may have been carried out")
            }
        }
    }

    @Test func callsFailImmediatelyWhileNoStoreIsReachable() async throws {
        try await Node.with { node in
            await node.upstream.refresh()
            #expect(!node.upstream.answers)
            let error = await #expect(throws: RPCError.self) {
                try await node.upstream.calling { Issue.record("it was called") }
            }
            #expect(error?.code == .unavailable)
        }
    }

    @Test func leavesAVoterWhoseHostIsUnreachable() async throws {
        try await Node.with(others: 10) { node in
            let (first, second) = (node.voters[0], node.voters[1])
            node.ends.set(node.ends.others[first], 2)
            await node.upstream.refresh()
            #expect(node.ends.probed.withLock { $0 } == first)

            node.ends.set(node.ends.others[second], 2)
            await node.upstream.handle(.unreachable, of: node.voters[2])
            await node.upstream.handle(.connected, of: second)
            #expect(node.upstream.client === node.ends.others[first])

            await node.upstream.handle(.unreachable, of: first)
            #expect(node.upstream.client === node.ends.others[second])
            #expect(node.ends.probed.withLock { $0 } == second)
        }
    }

    @Test func keepsTheOnlyWorkingRouteAfterAFalseAlarm() async throws {
        try await Node.with(others: 10) { node in
            node.ends.set(node.ends.others[node.voters[0]], 2)
            await node.upstream.refresh()
            await node.upstream.handle(.unreachable, of: node.voters[0])
            #expect(node.upstream.answers)

            node.ends.set(node.ends.others[node.voters[0]], nil)
            await node.upstream.handle(.unreachable, of: node.voters[0])
            #expect(!node.upstream.answers)
        }
    }

    @Test func newConnectionRestoresTheRouteDespiteAnOlderSearch() async throws {
        try await Node.with(others: 10) { node in
            let (voter, upstream) = (node.voters[0], node.upstream)
            node.ends.set(node.ends.others[voter], 2)
            await upstream.refresh()
            node.ends.set(node.ends.others[voter], nil)
            await upstream.refresh()
            #expect(!upstream.answers)

            // The search reads from the voter before the partition ends, and fails after it.
            node.ends.isOwnHeld.store(true, ordering: .relaxed)
            let failures = node.ends.failures(of: voter)
            async let search: Void = upstream.refresh()
            try await until { node.ends.failures(of: voter) == failures + 2 }
            node.ends.set(node.ends.others[voter], 2)
            await upstream.handle(.connected, of: voter)
            #expect(upstream.answers)
            node.ends.isOwnHeld.store(false, ordering: .relaxed)
            await search
            #expect(upstream.answers)
        }
    }

    @Test func electionEndsOnlyTheCallsFromBeforeIt() throws {
        var state = RouteState(route: .own, client: try Ends([]).own)
        let began = ContinuousClock.now
        func add(isStream: Bool) {
            _ = state.users.add(isStream: isStream, AsyncStream<Void>.makeStream().continuation)
        }
        func lost(term: UInt64, seconds: Int) -> Int {
            state.read(term: term, now: began + .seconds(seconds)).count
        }
        add(isStream: false)
        add(isStream: true)
        #expect([lost(term: 4, seconds: 0), lost(term: 4, seconds: 1)] == [0, 0])
        #expect(lost(term: 5, seconds: 2) == 0, "the call may be about to finish")
        add(isStream: false)
        #expect([lost(term: 5, seconds: 3), lost(term: 5, seconds: 4)] == [1, 0])
        #expect(state.users.hasCalls)
    }

    @Test func callThatAnElectionHasLostFails() async throws {
        try await Node.with(others: 10) { node in
            let upstream = node.upstream
            node.ends.set(node.ends.own, 2)
            await upstream.refresh()
            let (begun, beginning) = AsyncStream.makeStream(of: Void.self)
            async let call = upstream.calling {
                beginning.finish()
                try await hangUntilCancelled()
            }
            for await _ in begun {}
            node.ends.term.withLock { $0 += 1 }
            await upstream.refresh()
            node.time.advance(by: Limits.electionGrace)
            await upstream.refresh()
            do {
                try await call
                Issue.record("the call succeeded")
            } catch let error as RPCError {
                #expect(error.code == .deadlineExceeded, "it may have taken effect")
            }
        }
    }

    /// Voters from before a recovery may still be running.
    @Test func storeOfAnEarlierEpochIsNotUsed() async throws {
        try await Node.with { node in
            node.ends.set(node.ends.own, 1)
            node.ends.set(node.ends.others[node.voters[0]], 1)
            await node.upstream.refresh()
            #expect(!node.upstream.answers)
            node.ends.set(node.ends.others[node.voters[1]], 3)
            await node.upstream.refresh()
            #expect(node.upstream.client === node.ends.others[node.voters[1]])
        }
    }

    /// An empty store would look like a cluster without volumes.
    @Test func storeThatLostTheClusterIsNotUsed() async throws {
        try await Node.with { node in
            node.ends.set(node.ends.own, 0)
            await node.upstream.refresh()
            #expect(!node.upstream.answers)
            let error = #expect(throws: RPCError.self) { try node.upstream.check() }
            #expect(error?.message == node.state.identity.emptied)
        }
    }

    @Test func switchesAwayFromTheLocalEtcdBeforeItRestarts() async throws {
        try await Node.with { node in
            node.ends.set(node.ends.own, 2)
            await node.upstream.refresh()
            await node.upstream.leaveOwn()
            #expect(node.upstream.answersDirectly, "there is no other route")
            node.ends.set(node.ends.others[node.voters[0]], 2)
            await node.upstream.leaveOwn()
            #expect(node.upstream.answers && !node.upstream.answersDirectly)
        }
    }
}

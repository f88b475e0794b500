import GlusterModel
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import Testing

@testable import StoreService

@Suite struct HeldCheckInsTests {
    private final class Voter: Sendable {
        static let identity = StoreIdentity(
            cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 0), epoch: Epoch(1))

        final class Outside: Sendable {
            let view = Mutex(MirrorView())
            let renewed = Mutex<[Int64]>([])
            let secondsLeft = Mutex<Int64>(20)
        }

        let store: InMemoryStore
        let outside = Outside()
        let checkIns: HeldCheckIns

        init(_ store: InMemoryStore, isOverloaded: Bool = false) async throws {
            self.store = store
            let time = TestTime()
            checkIns = HeldCheckIns(
                store: store, keys: Self.identity.keys,
                view: { [outside] in outside.view.withLock { $0 } },
                renew: { [outside] lease in
                    outside.renewed.withLock { $0.append(lease) }
                    return outside.secondsLeft.withLock { $0 }
                }, log: TestNode.log, now: { time.now }, isOverloaded: { isOverloaded })
            try await checkIns.round()
        }

        /// Returns the leases of the live nodes, and updates the voter's view with them.
        @discardableResult func refresh() async throws -> [PeerID: Int64] {
            let keys = Self.identity.keys
            let found = try await store.list(prefix: keys.alive)
            outside.view.withLock {
                $0 = MirrorView(revision: found.revision, values: MirroredValues(found.values))
            }
            return found.values.reduce(into: [:]) { leases, value in
                guard let peer = PeerID(String(value.key.dropFirst(keys.alive.count))) else {
                    return
                }
                leases[peer] = value.lease
            }
        }

        func pass(seconds: Int, hearing peers: [PeerID]) async throws {
            for _ in 0..<seconds {
                for peer in peers { try await checkIns.take(from: peer) }
                try await checkIns.round()
                try await refresh()
            }
        }
    }

    private let store = InMemoryStore(identity: Voter.identity)
    private let one = PeerID(high: 2, low: 1)
    private let two = PeerID(high: 2, low: 2)

    @Test func nodesShareALeaseAndCheckInWithoutWriting() async throws {
        let voter = try await Voter(store)
        for peer in [one, two, one] { try await voter.checkIns.take(from: peer) }
        #expect(await store.revision == 3)
        try await voter.pass(seconds: 30, hearing: [one, two])
        #expect(await store.revision == 3)
        let leases = try await voter.refresh()
        #expect(leases.count == 2 && Set(leases.values).count == 1)
        #expect(voter.outside.renewed.withLock { $0 } == Array(repeating: leases[one], count: 30))
    }

    @Test func nodeExpiresAfterTenSecondsAndReturnsOnCheckIn() async throws {
        let voter = try await Voter(store)
        try await voter.pass(seconds: 1, hearing: [one, two])
        try await voter.pass(seconds: 8, hearing: [two])
        #expect(try await voter.refresh().count == 2)
        try await voter.pass(seconds: 1, hearing: [two])
        #expect(try await Array(voter.refresh().keys) == [two])
        try await voter.checkIns.take(from: one)
        #expect(try await voter.refresh().count == 2)
    }

    @Test func previousVoterDoesNotExpireANodeThatMoved() async throws {
        let (old, new) = (try await Voter(store), try await Voter(store))
        try await old.pass(seconds: 1, hearing: [one])
        let before = try await old.refresh()[one]
        try await new.pass(seconds: 1, hearing: [one])
        try await old.pass(seconds: 20, hearing: [])
        let after = try await new.refresh()[one]
        #expect(after != nil && after != before)
    }

    @Test func nodesAreRewrittenAfterTheLeaseExpires() async throws {
        let voter = try await Voter(store)
        try await voter.pass(seconds: 1, hearing: [one])
        await store.expireLease(try #require(await voter.refresh()[one]))
        voter.outside.secondsLeft.withLock { $0 = 0 }
        try await voter.pass(seconds: 1, hearing: [])
        try await voter.checkIns.take(from: one)
        #expect(try await voter.refresh()[one] != nil)
    }

    @Test(arguments: [true, false])
    func nodesAreRewrittenAfterARestore(raisesEpoch: Bool) async throws {
        let voter = try await Voter(store)
        try await voter.pass(seconds: 1, hearing: [two])
        try await voter.checkIns.take(from: one)
        _ = try await store.txn(if: [], then: [.delete(key: Voter.identity.keys.alive(one))])
        voter.outside.view.withLock {
            if raisesEpoch { $0.identity = Voter.identity } else { $0.revision -= 1 }
        }
        try await voter.checkIns.take(from: one)
        #expect(try await voter.refresh()[one] != nil)
    }

    @Test(arguments: [true, false])
    func failedDeletionStopsRenewalsUnlessOverloaded(isOverloaded: Bool) async throws {
        let voter = try await Voter(store, isOverloaded: isOverloaded)
        try await voter.pass(seconds: 1, hearing: [one, two])
        try await voter.pass(seconds: isOverloaded ? 58 : 8, hearing: [two])
        voter.outside.renewed.withLock { $0 = [] }
        await store.setOutage("slow")
        await #expect(throws: StoreError.self) { try await voter.checkIns.round() }
        #expect(voter.outside.renewed.withLock { $0.count } == (isOverloaded ? 1 : 0))
    }

    @Test func overloadedVoterKeepsASilentNodeForAMinute() async throws {
        let voter = try await Voter(store, isOverloaded: true)
        try await voter.pass(seconds: 1, hearing: [one])
        try await voter.pass(seconds: 58, hearing: [])
        #expect(try await voter.refresh().count == 1)
        try await voter.pass(seconds: 1, hearing: [])
        #expect(try await voter.refresh().isEmpty)
    }
}

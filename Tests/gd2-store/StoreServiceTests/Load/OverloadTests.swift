import EtcdAPI
import FoundationEssentials
import GRPCCore
import GlusterModel
import StoreAPI
import SwiftProtobuf
import Synchronization
import TestTiming
import Testing

@testable import StoreService

@Suite struct OverloadTests {
    private let keys = StoreKeys(cluster: ClusterID(high: 1, low: 1))

    @Test func electionIsNotOverload() {
        var level = LoadLevel()
        let overloaded = [3_000, 5, 600, 600, 600, 5, 600, 5, 5, 5].map { latencyMs in
            level.record(.milliseconds(latencyMs))
            return level.isOverloaded ? 1 : 0
        }
        #expect(overloaded == [0, 0, 0, 0, 1, 1, 1, 1, 1, 0])
    }

    @Test(arguments: [true, false]) func markIsReadBack(isOverloaded: Bool) throws {
        let value = try RecordCoding.encode(StoredCheckIn(isOverloaded: isOverloaded))
        #expect(StoredCheckIn.isOverloaded(value) == isOverloaded)
    }

    @Test func sharedReadSurvivesAnElectionAndHasTheTerm() async throws {
        let calls = Atomic(0)
        let reads = SharedReads(
            keys: keys, isEnabled: { true },
            txn: { _ in
                guard calls.add(1, ordering: .relaxed).newValue > 1 else {
                    throw RPCError(code: .unavailable, message: "etcdserver: leader changed")
                }
                return .with {
                    $0.header.raftTerm = 7
                    $0.responses = [.with { $0.responseRange.count = 1 }]
                }
            })
        let reply = try await reads.read(.with { $0.key = Data(keys.epoch.utf8) })
        #expect(reply?.header.raftTerm == 7 && reply?.count == 1)
        #expect(try await reads.read(.with { $0.key = Data(keys.volumes.utf8) }) == nil)
    }

    @Test func fullStoreIsReadWithoutATransaction() async throws {
        let reads = SharedReads(
            keys: keys, isEnabled: { true },
            txn: { _ in
                throw RPCError(code: .resourceExhausted, message: "database space exceeded")
            })
        #expect(try await reads.read(.with { $0.key = Data(keys.epoch.utf8) }) == nil)
    }

    @Test func nodeIsRefusedOnceAndThenWaitsOnceForItsReload() async throws {
        let clock = ManualClock(skipping: [StoreService.Limits.reloadEvery])
        let queue = ReloadQueue(clock: clock.service) { false }
        var admitted: [Bool] = []
        for node: UInt64 in [1, 2, 1, 1, 2] {
            admitted.append(try await queue.admit(PeerID(high: 0, low: node)))
        }
        #expect(admitted == [false, false, true, true, true])
        #expect(clock.now == StoreService.Limits.reloadEvery * 2)
    }
}

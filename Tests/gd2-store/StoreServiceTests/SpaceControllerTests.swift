import EtcdAPI
import SwiftProtobuf
import Testing

@testable import StoreService

@Suite struct SpaceControllerTests {
    @Test func onlyTheLeaderCompactsAndItKeepsTenThousandRevisions() {
        func compaction(at revision: Int64, after last: Int64, leader: UInt64 = 1) -> Int64? {
            let status = Etcdserverpb_StatusResponse.with {
                ($0.header.revision, $0.header.memberID, $0.leader) = (revision, 1, leader)
            }
            return SpaceController.compaction(at: status, after: last)
        }
        #expect(compaction(at: 11_999, after: 0) == nil)
        #expect(compaction(at: 12_000, after: 0) == 2_000)
        #expect(compaction(at: 12_000, after: 0, leader: 2) == nil)
        #expect(compaction(at: 13_000, after: 2_000) == nil)
    }

    @Test func onlyTheNoSpaceAlarmMeansFull() {
        func isFull(_ errors: String...) -> Bool {
            SpaceController.isFull(.with { $0.errors = errors })
        }
        #expect(isFull("etcdserver: no leader", "memberID:7 alarm:NOSPACE "))
        #expect(!isFull("memberID:7 alarm:CORRUPT "))
        #expect(!isFull())
    }
}

import FeatureAPI
import Testing

@testable import FeatureModel
@testable import FeatureNode

/// The keys come from a GlusterFS 10.3 brick.
@Suite struct BrickDetailPartTests {
    private static func read(_ part: BrickDetailPart, _ values: [String: String]) -> BrickDetail {
        var detail = BrickDetail(name: "h1:/b")
        part.read(values, into: &detail)
        return detail
    }

    @Test func connectionsKeepTheirOrder() {
        var values = ["clientcount": "11"]
        for number in 0..<11 {
            values["client\(number).hostname"] = "h:\(number)"
            values["client\(number).name"] = "fuse"
            values["client\(number).bytesread"] = "18446744073709551615"
            values["client\(number).byteswrite"] = "2"
            values["client\(number).opversion"] = "100000"
        }
        let clients = Self.read(.clients, values).clients ?? []
        #expect(clients.map(\.address) == (0..<11).map { "h:\($0)" })
        #expect(clients.first?.readBytes == .max)
        #expect(clients.first?.opVersion == 100_000)
        #expect(Self.read(.clients, ["clientcount": "0"]).clients == [])
    }

    @Test func findsTheInodeTableUnderAnyConnection() {
        let table = [
            "conn4.itable.lru_limit": "16384", "conn4.itable.active_size": "3",
            "conn4.itable.lru_size": "7", "conn4.itable.purge_size": "0", "conncount": "128",
        ]
        #expect(
            Self.read(.inodes, table).inodes
                == InodeTable(active: 3, cached: 7, limit: 16_384, purged: 0))
        #expect(Self.read(.inodes, ["conncount": "128"]).message?.contains("try again") == true)
    }

    @Test func pendingCallsIncludeTheirTranslator() {
        let values = [
            "callpool.count": "1", "callpool.stack0.op": "WRITE", "callpool.stack0.pid": "9",
            "callpool.stack0.uid": "33", "callpool.stack0.gid": "34",
            "callpool.stack0.frame0.translator": "gv0-posix",
            "callpool.stack0.frame1.translator": "gv0-locks", "callpool.stack1.op": "other",
            "callpool.stack1.frame0.translator": "glusterfs",
        ]
        #expect(
            Self.read(.calls, values).calls == [
                PendingCall(
                    operation: "WRITE", pid: 9, uid: 33, gid: 34, translator: "gv0-posix")
            ])
        #expect(Self.read(.calls, ["callpool.count": "0"]).calls == [])
    }

    @Test func pendingCallsListTheirFrames() {
        let values = [
            "callpool.stack0.unique": "60", "callpool.stack0.count": "2",
            "callpool.stack0.frame0.translator": "gv0-posix",
            "callpool.stack0.frame1.complete": "0",
        ]
        let call = Self.read(.calls, values).calls?.first
        #expect(call?.unique == 60)
        #expect(call?.frames == [["translator": "gv0-posix"], ["complete": "0"]])
    }

    @Test func memoryKeepsOnlyNumericValues() {
        let values = ["mallinfo.arena": "5", "pool0.name": "x", "mallinfo.odd": "?"]
        #expect(Self.read(.memory, values).memory == ["arena": 5])
    }
}

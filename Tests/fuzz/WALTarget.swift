@testable import StoreService

/// A segment of etcd's write-ahead log, and the same bytes as an entry with a correct checksum.
enum WALTarget {
    static func seeds() -> [[UInt8]] {
        let member = Array(#"{"id":7,"peerURLs":["https://10.0.0.3/24:2380"]}"#.utf8)
        let change = ProtobufFields.encode([1: 9, 2: 2, 3: 7], bytes: member, as: 4)
        let entry = ProtobufFields.encode([1: 1, 2: 3, 3: 40], bytes: change, as: 4)
        return [entry, segment(with: entry)]
    }

    static func run(_ bytes: [UInt8]) {
        for var segment in [bytes, segment(with: bytes)] {
            let patches = segment.withUnsafeBytes { MemberURLRepair.patches(for: $0) }
            for patch in patches.reversed() {
                segment.replaceSubrange(patch.range, with: patch.frame)
            }
            let left = segment.withUnsafeBytes { MemberURLRepair.patches(for: $0) }
            check(left.isEmpty, "one repair is enough")
        }
    }

    private static func segment(with entry: [UInt8]) -> [UInt8] {
        WALRecord.frame(type: 4, crc: 0, data: [])
            + WALRecord.frame(type: 2, crc: WALRecord.crc(of: entry, after: 0), data: entry)
    }
}

import FoundationEssentials
import GlusterModel

/// Replaces invalid member URLs in etcd's write-ahead log.
///
/// etcd 3.4 commits a member update without checking its URL (etcdserver/api/v3rpc/member.go). All
/// other members then panic when they apply the entry (rafthttp/transport.go, "failed NewURLs"),
/// and again when they replay it at each start. No API call can undo that.
///
/// The entry keeps its term and index, and gets a placeholder URL that is the same on every member.
/// Once there is a quorum, the leader's gd2-store sets the member's real URL.
enum MemberURLRepair {
    /// An address in the discard-only prefix 100::/64 (RFC 6666). It contains the member ID because
    /// etcd rejects a URL that another member has.
    static func placeholder(member: UInt64) -> String {
        let groups = [48, 32, 16, 0].map { (shift: UInt64) in
            String(member >> shift & 0xffff, radix: 16)
        }
        return "https://[100::\(groups.joined(separator: ":"))]:2380"
    }

    struct Patch {
        var range: Range<Int>
        var frame: [UInt8]
        var urls: [String]
    }

    /// Returns the changes that one segment needs, in file order.
    static func patches(for segment: UnsafeRawBufferPointer) -> [Patch] {
        var patches: [Patch] = []
        var previous: WALRecord?
        var offset = 0
        while let record = WALRecord(segment, at: offset) {
            // A record with a wrong checksum is left for etcd to report.
            if record.type == WALRecord.entryType, let seed = previous?.crc,
                let (entry, urls) = repaired(entry: record.data),
                WALRecord.crc(of: record.data, after: seed) == record.crc
            {
                let frame = record.frame(replacingData: entry, after: seed)
                patches.append(Patch(range: offset..<record.end, frame: frame, urls: urls))
            }
            (previous, offset) = (record, record.end)
        }
        return patches
    }

    private struct Member: Decodable {
        var peerURLs: [String]
    }

    /// Returns nil unless the entry updates a member to an invalid URL. In raftpb/raft.proto, an
    /// `Entry` has type (1, `EntryConfChange` = 1) and data (4). A `ConfChange` has type (2,
    /// `ConfChangeUpdateNode` = 2), member ID (3) and context (4), which is the member as JSON.
    private static func repaired(entry bytes: WALBytes) -> (entry: [UInt8], urls: [String])? {
        guard bytes.starts(with: [0x08, 0x01]), let entry = ProtobufFields(bytes),
            let change = entry.bytes[4].flatMap({ ProtobufFields($0) }), change.numbers[2] == 2,
            let id = change.numbers[3], let context = change.bytes[4],
            let member = try? JSONDecoder().decode(Member.self, from: Data(context))
        else { return nil }
        // gd2 writes only https URLs. Any other URL was set manually, and etcd may accept it.
        let invalid = member.peerURLs.filter {
            $0.hasPrefix("https://") && PeerPort(memberURL: $0) == nil
        }
        guard !invalid.isEmpty else { return nil }
        let json = #"{"id":\#(id),"peerURLs":["\#(placeholder(member: id))"]}"#
        let newChange = ProtobufFields.encode(change.numbers, bytes: Array(json.utf8), as: 4)
        return (ProtobufFields.encode(entry.numbers, bytes: newChange, as: 4), invalid)
    }
}

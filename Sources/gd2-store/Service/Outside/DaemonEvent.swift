/// An event as GlusterFS's processes send it: `TIME NUMBER key=value;key=value`, with nothing
/// escaped (libglusterfs/src/events.c of 10.3).
struct DaemonEvent: Hashable, Sendable {
    let name: String
    private(set) var data: [String: String] = [:]

    /// Each number is an index into the list in events/eventskeygen.py. Events from glusterd and
    /// its CLI are omitted, as are those that every mount causes for each brick or set
    /// (CLIENT_CONNECT, AFR_QUORUM_MET and the like), which would push all other events out of the
    /// store.
    private static let names = [
        91: "GEOREP_FAULTY", 92: "GEOREP_CHECKPOINT_COMPLETED", 93: "GEOREP_ACTIVE",
        94: "GEOREP_PASSIVE", 95: "QUOTA_CROSSED_SOFT_LIMIT", 96: "BITROT_BAD_FILE",
        98: "CLIENT_AUTH_REJECT", 100: "POSIX_SAME_GFID", 101: "POSIX_ALREADY_PART_OF_VOLUME",
        102: "POSIX_BRICK_NOT_IN_VOLUME", 103: "POSIX_BRICK_VERIFICATION_FAILED",
        104: "POSIX_ACL_NOT_SUPPORTED", 105: "POSIX_HEALTH_CHECK_FAILED", 110: "AFR_SPLIT_BRAIN",
        136: "VOLUME_REBALANCE_FAILED", 137: "VOLUME_REBALANCE_COMPLETE", 140: "DHT_DISK_USAGE",
        141: "DHT_INODES_USAGE",
    ]

    init?(_ datagram: [UInt8]) {
        let fields = datagram.split(separator: UInt8(ascii: " "), maxSplits: 2)
        guard fields.count == 3, let name = Int(Self.text(fields[1])).flatMap({ Self.names[$0] })
        else { return nil }
        self.name = name
        var last: String?
        for part in fields[2].split(separator: UInt8(ascii: ";")) {
            let pair = part.split(
                separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            let key = Self.text(pair[0].drop { $0 == UInt8(ascii: " ") })
            // Anything else is the rest of a file name. Keys with dots are reserved for gd2.
            if pair.count == 2, data[key] == nil, !pair[0].contains(UInt8(ascii: ".")) {
                (data[key], last) = (Self.text(pair[1]), key)
            } else if let last {
                data[last, default: ""] += ";" + Self.text(part)
            }
        }
    }

    private static func text(_ bytes: ArraySlice<UInt8>) -> String {
        String(decoding: bytes, as: UTF8.self)
    }
}

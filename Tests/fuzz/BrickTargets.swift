@testable import BrickService

/// The log of a GlusterFS process, which can contain users' file names.
enum FetchLogTarget {
    private static let notice = "[t] I [glusterfsd-mgmt.c:35:mgmt_cbk_spec] 0-mgmt: changed\n"

    static func seeds() -> [[UInt8]] {
        [
            notice, "[t] I [glusterfsd-mgmt.c:2379:mgmt_getspec_cbk] 0-glusterfs: No change in\n",
            "[t] E [MSGID: 101176] [graph.c:765:glusterfs_graph_activate] 1-graph: init failed\n",
        ].map { Array($0.utf8) }
    }

    static func run(_ bytes: [UInt8]) {
        var log = FetchLog(bytes.text)
        check(log.error?.count ?? 0 <= FetchLog.errorCharactersMax, "the error is truncated")
        check(!log.hasFailedGraph || log.error != nil, "a failed graph has an error")
        log.notices += 1
        check(FetchLog(bytes.text + "\n" + notice) == log, "a later line is still read")
    }
}

/// A brick's changelog, which contains users' file names and can be damaged.
enum ChangelogTarget {
    static func seeds() -> [[UInt8]] {
        let gfid = String(repeating: "1", count: 36)
        let records: [[String]] = [
            ["D\(gfid)"], ["M\(gfid)", "38"], ["E\(gfid)", "23", "33188", "0", "0", "\(gfid)/a"],
            ["E\(gfid)", "5", "\(gfid)/a", "", ""], ["E\(gfid)", "8", "\(gfid)/a", "\(gfid)/b"],
        ]
        return records.map { ChangelogRecords.header + $0.joined(separator: "\0").utf8 + [0] }
    }

    static func run(_ bytes: [UInt8]) {
        guard let length = ChangelogRecords.intactLength(of: bytes) else { return }
        let kept = Array(bytes[..<length])
        check(ChangelogRecords.intactLength(of: kept) == length, "the rest is intact")
    }
}

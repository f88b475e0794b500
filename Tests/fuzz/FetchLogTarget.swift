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

import Formats

/// What a GlusterFS process has logged about fetching its volfiles (glusterfsd-mgmt.c,
/// `mgmt_cbk_spec` and `mgmt_getspec_cbk`).
struct FetchLog: Hashable, Sendable {
    /// The number of fetch notifications received. Always 0 at a log level above INFO.
    var notices = 0
    /// How many fetched volfiles matched the one that the process is using.
    var confirmations = 0
    /// The first error logged while applying a volfile.
    var error: String?
    /// True if the process failed to build a second graph, which no retry can fix.
    var hasFailedGraph = false

    static let errorCharactersMax = 200
    private static let errorSources = [
        "[graph.", "[options.c:", "[xlator.c:", "reconfigure]", ":glusterfs_process_volfp]",
        ":mgmt_getspec_cbk]",
    ]

    init(_ text: String) {
        for line in text.nonEmptyLines {
            // Only the header identifies a message: the rest may contain a user's file name.
            guard let end = line.firstRange(of: /\] \d+-/) else { continue }
            let (header, message) = (line[..<end.upperBound], line[end.upperBound...])
            if header.contains(":mgmt_cbk_spec]") {
                notices += 1
            } else if header.contains(":mgmt_getspec_cbk]"), message.contains("No change in") {
                confirmations += 1
            } else if header.contains("] E ["), Self.errorSources.contains(where: header.contains),
                // gd2-pmap withholds the volfile of a brick that is leaving a shared process.
                !message.contains("failed to get the 'volume file'")
            {
                error = error ?? String(message.prefix(Self.errorCharactersMax))
                if header.contains(":glusterfs_graph_activate]") { hasFailedGraph = true }
            }
        }
    }
}

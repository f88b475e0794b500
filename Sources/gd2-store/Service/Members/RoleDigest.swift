import Membership

/// A summary of a node's member assignment: `MEMBER/TIMES/…`. The leader resends the assignment
/// when the digest changes.
enum RoleDigest {
    /// The digest of a node that created its cluster and has no assignment yet. It has
    /// single-member timeouts, and keeps them if another node joins before the first assignment.
    static let founder = "founder/\(RaftTimes.alone.rawValue)"

    static func times(of digest: String) -> RaftTimes? {
        let parts = digest.split(separator: "/")
        return parts.count > 1 ? RaftTimes(rawValue: String(parts[1])) : nil
    }
}

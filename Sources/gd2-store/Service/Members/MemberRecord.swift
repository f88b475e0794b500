import FoundationEssentials
import GlusterModel
import HostSystem
import StoreAPI

/// The etcd member that this node runs. Stored in `member.json`, before the role file is written.
struct MemberRecord: Codable, Hashable {
    var schema = 1
    var cluster: ClusterID
    /// The etcd member ID, or nil if this node runs no member. 0 for the first member of a new
    /// cluster, which has no ID until it starts.
    var member: UInt64?
    var peerURL: String
    /// `NAME=URL` of all members when this one was added.
    var initialCluster: [String]
    /// Whether the member joined an existing cluster.
    var joins: Bool
    /// Whether the cluster had one node only.
    var isAlone: Bool
    /// Name of the member's data directory, relative to the state directory.
    var dataDirectory: String
    /// Digest of the leader's assignment. The leader resends the assignment if the digest differs.
    var digest: String
    var clusterToken: String
    /// Name of the file with the CAs that may sign other members' certificates. Nil means
    /// `peer-ca.pem`, as in versions without CA rotation.
    var trust: String?
    /// The member that this node ran until its data turned out to be stale. It never runs again,
    /// and the leader removes it.
    var discarded: UInt64?
    /// Whether etcd has run as this member, so that it is never started without its data.
    var hasRun: Bool?

    static func path(_ stateDirectory: String) -> String { stateDirectory + "/member.json" }

    /// Returns nil if there is no record for `cluster`.
    static func load(_ stateDirectory: String, cluster: ClusterID) throws -> MemberRecord? {
        let file = path(stateDirectory)
        guard let bytes = try DurableFile.read(file, atMost: 1 << 20) else { return nil }
        do {
            let record = try RecordCoding.decode(MemberRecord.self, from: bytes)
            return record.cluster == cluster ? record : nil
        } catch { throw StoreServiceError.badIdentity(file, "\(error)") }
    }

    /// Returns the record without invalid URLs, which make etcd exit, or nil if all URLs are valid.
    /// If this member's own URL is invalid, `url` replaces it.
    func repaired(url: String) -> MemberRecord? {
        guard member != nil else { return nil }
        var next = self
        if PeerPort(memberURL: peerURL) == nil {
            next.peerURL = url
            next.initialCluster = initialCluster.map {
                $0.hasSuffix("=" + peerURL) ? $0.dropLast(peerURL.count) + url : $0
            }
        }
        next.initialCluster.removeAll {
            PeerPort(memberURL: String($0.drop { $0 != "=" }.dropFirst())) == nil
        }
        // etcd needs the full list for its first start. Without a digest, the leader resends it.
        if hasRun != true, next.initialCluster.count < initialCluster.count { next.digest = "" }
        return next == self ? nil : next
    }

    func save(_ stateDirectory: String) throws {
        try DurableFile.replace(Self.path(stateDirectory), with: RecordCoding.encode(self))
    }
}

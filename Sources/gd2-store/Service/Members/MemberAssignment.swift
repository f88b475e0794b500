/// The member that the leader assigns to a node.
struct MemberAssignment: Sendable {
    var member: UInt64
    var initialCluster: [String]
    var certificate: String
    var memberAuthority: (certificate: String, key: String)
    var nodeAuthority: (certificates: String, key: String)
    /// The next CAs. Empty unless a CA rotation is in progress.
    var nextMemberAuthority: (certificate: String, key: String)
    var nextNodeAuthority: (certificate: String, key: String)
    var digest: String
    var clusterToken: String
    var isAlone: Bool
    /// Whether the member has run, either here or on another machine with this peer ID.
    var isStarted: Bool
}

extension MemberAssignment {
    init(_ wire: Gd2_Node_V1_RunMemberRequest) {
        self.init(
            member: wire.memberID, initialCluster: wire.initialCluster,
            certificate: wire.certificate, memberAuthority: (wire.authority, wire.authorityKey),
            nodeAuthority: (wire.nodeAuthority, wire.nodeAuthorityKey),
            nextMemberAuthority: (wire.nextAuthority, wire.nextAuthorityKey),
            nextNodeAuthority: (wire.nextNodeAuthority, wire.nextNodeAuthorityKey),
            digest: wire.roleDigest, clusterToken: wire.clusterToken, isAlone: wire.alone,
            isStarted: wire.started)
    }
}

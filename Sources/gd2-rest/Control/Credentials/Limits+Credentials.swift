extension Limits {
    /// How long before its expiry doctor reports a credential.
    static let credentialNoticeSeconds: Int64 = 30 * 86_400
    /// The same for a credential that gd2 renews, which gets two days to do so.
    static let renewalNoticeSeconds: Int64 = 28 * 86_400
    static let credentialFindingsMax = 100
    /// The hashes in each table of the ledger. Each takes 30 bytes of one store record.
    static let ledgerEntriesMax = 10_000
    static let ledgerBytes = 2 << 20
    /// The nodes that report the cluster's credentials as metrics, and advance a ``Theft``.
    static let credentialWatchers = 3
    static let theftPoll: Duration = .seconds(2)
}

/// Limits on `top` requests.
enum ProfileLimits {
    /// Files per brick. io-stats tracks no more than this (`MAX_LIST_MEMBERS`).
    static let listed = 100
    /// Bytes that a brick reads or writes to benchmark its disk, which must finish before the
    /// request times out.
    static let measured = 256 << 20
}

/// How much is asked for.
enum ProfileLimits {
    /// Files of a brick: io-stats keeps no more (`MAX_LIST_MEMBERS`).
    static let listed = 100
    /// Bytes that a brick writes or reads to measure its disk, within the time of an answer.
    static let measured = 256 << 20
}

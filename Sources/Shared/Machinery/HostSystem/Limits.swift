enum Limits {
    /// A repeated failure is logged once per period.
    static let logPeriod = Duration.seconds(60)
    /// The maximum number of distinct failures logged per operation in one period.
    static let failuresPerCall = 5
}

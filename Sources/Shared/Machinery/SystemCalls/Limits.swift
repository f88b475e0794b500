enum Limits {
    /// A failure that repeats is logged once in this time.
    static let logPeriod = Duration.seconds(60)
    /// Distinct failures of one operation that are logged in a period.
    static let failuresPerCall = 5
}

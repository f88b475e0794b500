enum Limits {
    /// The number of attempts to start a busy executable, and the delay between them.
    static let busyTries = 20
    static let busyPause: Duration = .milliseconds(10)
}

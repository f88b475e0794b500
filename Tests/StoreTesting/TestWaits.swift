extension Duration {
    /// A timeout for waits in tests. `Tests/unit/run` kills and reports a test that hangs. Any
    /// shorter limit fails on a busy host, where the tests of a group share a few threads.
    public static let untilTheTestEnds = Duration.seconds(86_400)
}

extension Duration {
    /// For a wait in a test: `Tests/unit/run` ends a test that hangs and names it, and any shorter
    /// limit fails on a busy host, where the tests of a group share a few threads.
    public static let untilTheTestEnds = Duration.seconds(86_400)
}

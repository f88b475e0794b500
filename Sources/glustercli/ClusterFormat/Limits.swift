/// docs/operators/cluster-file.md lists these.
enum Limits {
    static let fileBytes = 4 << 20
    /// The next three limits apply after aliases are expanded.
    static let depth = 16
    static let values = 500_000
    static let textBytes = 16 << 20
    /// The number of problems that one error lists.
    static let problems = 20
}

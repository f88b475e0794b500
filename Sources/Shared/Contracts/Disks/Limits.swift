enum Limits {
    /// The deadline of a program that only reads. It can hang on a failed disk.
    static let report = Duration.seconds(60)
}

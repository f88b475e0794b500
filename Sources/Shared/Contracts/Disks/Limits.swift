enum Limits {
    /// The deadline of a program that only reads. It can hang on a failed disk.
    static let report = Duration.seconds(60)
    /// The pauses between attempts to change a busy file system.
    static let busyPauses: [Duration] = [.milliseconds(200), .seconds(1), .seconds(2), .seconds(4)]
}

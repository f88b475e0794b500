/// gd2-pmap's report to gd2-brickd that a daemon has completed its volume's task.
public struct TaskEnd: Hashable, Sendable, Codable {
    /// The volume's name in volfile IDs.
    public var volume: String
    public var answer: [String: String]

    public init(volume: String, answer: [String: String]) {
        self.volume = volume
        self.answer = answer
    }

    /// The name of the ``NodeAction`` that reports the end of a daemon of this kind.
    public static func action(_ kind: String) -> String { kind + ".ended" }
}

extension TaskEnd {
    /// In ``NodeTools/finishedTask(_:of:)``: when the task ended, in seconds since 1970.
    public static let timeKey = "gd2-ended"
}

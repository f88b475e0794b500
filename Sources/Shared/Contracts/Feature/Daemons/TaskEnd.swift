/// What gd2-pmap tells gd2-brickd when a daemon has done its volume's task.
public struct TaskEnd: Hashable, Sendable, Codable {
    /// By the name in volfile ids.
    public var volume: String
    public var answer: [String: String]

    public init(volume: String, answer: [String: String]) {
        self.volume = volume
        self.answer = answer
    }

    /// The feature that has the daemon answers it.
    public static func question(_ kind: String) -> String { kind + suffix }
    public static func isQuestion(_ name: String) -> Bool { name.hasSuffix(suffix) }

    private static let suffix = ".ended"
}

extension TaskEnd {
    /// In ``NodeTools/finishedTask(_:of:)``: when the task ended, in seconds since 1970.
    public static let timeKey = "gd2-ended"
}

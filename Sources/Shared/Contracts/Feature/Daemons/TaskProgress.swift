/// The progress of a volume's task across all nodes.
public struct TaskProgress: Hashable, Sendable {
    /// An estimate; 100 only when it is done.
    public var percent: Int
    /// What has been done, in a few words.
    public var text: String

    public init(percent: Int, text: String) {
        self.percent = percent
        self.text = text
    }
}

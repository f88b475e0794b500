/// The report of GlusterFS's glfsheal on the entries that need healing.
public struct HealReport: Hashable, Sendable, Codable {
    /// What a heal report lists.
    public enum View: String, Hashable, Sendable, Codable, CaseIterable {
        case entries, summary
        case splitBrain = "split-brain"
    }

    /// glfsheal's standard output, without the final newline. Bricks are named by address.
    public var output: String

    public init(output: String) { self.output = output }
}

/// A program's name and build, sent with each call to the local gd2-store.
public struct CallerBuild: Hashable, Sendable, CustomStringConvertible {
    public var program: String
    public var report: BuildReport

    public init(program: String, report: BuildReport) {
        self.program = program
        self.report = report
    }

    /// `PROGRAM VERSION LOWEST NEWEST`; nil when it is not of that form.
    public init?(_ text: String) {
        let fields = text.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
        guard fields.count == 4, !fields[0].isEmpty, !fields[1].isEmpty,
            let lowest = Int(fields[2]),
            let newest = Int(fields[3]), 1 <= lowest, lowest <= newest
        else { return nil }
        program = String(fields[0])
        report = BuildReport(version: String(fields[1]), lowest: lowest, newest: newest)
    }

    public var description: String {
        "\(program) \(report.version) \(report.lowest) \(report.newest)"
    }
}

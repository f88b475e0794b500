import Testing

/// Rules that keep real time out of unit tests (docs/internals/testing.md).
@Suite struct SleepTests {
    /// Lists the files that still call `Task.sleep`. Remove lines from it, but never add one.
    private static let list = "Tests/TidyTests/direct-sleeps.txt"

    @Test func onlyListedSourcesCallTaskSleep() throws {
        let listed = Set(try SourceTree.text(Self.list).split(separator: "\n").map(String.init))
        let found = try SourceTree.files(below: "Sources")
            .filter { file in file.lines.contains { $0.contains("Task.sleep(") } }.map(\.path)
        for path in found where !listed.contains(path) {
            Issue.record("\(path) calls Task.sleep: pass in a ServiceClock and call its sleep")
        }
        for path in listed.subtracting(found) {
            Issue.record("\(path) does not call Task.sleep: remove it from \(Self.list)")
        }
    }

    @Test func unitTestsDoNotSleep() throws {
        // A sleep of any real clock, sleep(3), usleep(3) and nanosleep(2).
        let call = /(Task|Thread|Clock\(\)|system)\.sleep\(|(^|[^.\w])(u|nano)?sleep\((?!for |_ )/
        for file in try SourceTree.files(below: "Tests")
        where file.path.dropFirst("Tests/".count).contains("Tests/")
            && !file.path.hasPrefix("Tests/TidyTests/")
        {
            for (number, line) in file.lines.enumerated() where line.contains("sleep(") {
                guard line.contains(call), !line.drop(while: { $0 == " " }).hasPrefix("//")
                else { continue }
                Issue.record(
                    "\(file):\(number + 1) sleeps: use until or ManualClock from TestTiming")
            }
        }
    }
}

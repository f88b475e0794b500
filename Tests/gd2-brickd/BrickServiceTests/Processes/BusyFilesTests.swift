import Testing

@testable import BrickService

/// Which files get an `fsync` before a replica starts.
@Suite struct BusyFilesTests {
    /// Each file changes once, at the given time. Polls take 100 ms.
    private static func run(
        changes: [String: Int], deadlineMs: Int = 5_000, failing: String? = nil
    ) -> (isDone: Bool, flushed: [String]) {
        var (time, flushed) = (0, [String]())
        let isDone = BusyFiles(ids: changes.keys.sorted() + ["gone"], deadlineMs: deadlineMs).sync(
            now: { time }, pause: { time += 100 },
            version: { id in changes[id].map { [time < $0 ? 0 : 1] } },
            flush: { id in
                flushed.append(id)
                return id != failing
            })
        return (isDone, flushed)
    }

    @Test func onlyFilesThatChangeAreFlushed() {
        let result = Self.run(changes: ["busy": 50, "slow": 1_000, "idle": .max])
        #expect(result.isDone)
        #expect(result.flushed == ["busy", "slow"])
    }

    @Test func nothingIsFlushedOnceTheReplicaMayHaveStarted() {
        let result = Self.run(changes: ["busy": 50, "slow": 1_000], deadlineMs: 500)
        #expect(!result.isDone)
        #expect(result.flushed == ["busy"])
    }

    @Test func aFailureIsReportedAndSkipsNoOtherFile() {
        let result = Self.run(changes: ["a": 50, "b": 50], failing: "a")
        #expect(!result.isDone)
        #expect(result.flushed == ["a", "b"])
    }
}

import Dispatch
import Testing

@testable import BrickService

/// Which files get an `fsync` before a replica starts.
@Suite struct BusyFilesTests {
    /// The file changes once, at the given time. Without a time, it is gone. Polls take 100 ms.
    private static func run(
        change: Int?, deadlineMs: Int = 5_000, isFailing: Bool = false
    ) -> (isDone: Bool, flushes: Int) {
        var (time, flushes) = (0, 0)
        let isDone = BusyFiles(ids: [], deadlineMs: deadlineMs).sync(
            now: { time }, pause: { time += 100 }, version: { change.map { [time < $0 ? 0 : 1] } },
            flush: {
                flushes += 1
                return !isFailing
            })
        return (isDone, flushes)
    }

    @Test func onlyFilesThatChangeAreFlushed() {
        #expect(Self.run(change: 50) == (true, 1))
        #expect(Self.run(change: 1_000) == (true, 1))
        #expect(Self.run(change: .max) == (true, 0))
        #expect(Self.run(change: nil) == (true, 0))
    }

    @Test func nothingIsFlushedOnceTheReplicaMayHaveStarted() {
        #expect(Self.run(change: 1_000, deadlineMs: 500) == (false, 0))
    }

    @Test func aFailureIsReported() {
        #expect(Self.run(change: 50, isFailing: true) == (false, 1))
        #expect(!BusyFiles(ids: ["a", "b"], deadlineMs: 0).forAll { $0 == "b" })
    }

    @Test func noFileWaitsForAnother() {
        let files = BusyFiles(ids: (0..<HealLimits.busyFilesMax).map { "\($0)" }, deadlineMs: 0)
        let (begun, end) = (DispatchGroup(), DispatchTime.now() + 60)
        for _ in files.ids { begun.enter() }
        #expect(
            files.forAll { _ in
                begun.leave()
                return begun.wait(timeout: end) == .success
            })
    }
}

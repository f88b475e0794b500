import BrickFormat
import GD2Error
import GlusterModel
import Synchronization
import TestTiming
import Testing

@testable import FeatureNode

struct LimitBatchesTests {
    @Test func requestsDuringARunShareTheNextAndGetOnlyTheirProblems() async throws {
        let batches = LimitBatches()
        let runs = Mutex<[[String]]>([])
        let (released, release) = AsyncStream.makeStream(of: Void.self)
        let apply: @Sendable (String) async throws -> [String: String] = { gfid in
            try await batches.apply([gfid: QuotaLimits(path: "/")], to: VolumeID(high: 1, low: 1)) {
                limits in
                runs.withLock { $0.append(limits.keys.sorted()) }
                if limits["a"] != nil { for await _ in released {} }
                return ["c": "renamed"]
            }
        }
        async let first = apply("a")
        try await until { runs.withLock { $0.count == 1 } }
        async let second = apply("b")
        async let third = apply("c")
        try await until { batches.waitingCount == 3 }
        release.finish()
        let problems = try await [first, second, third]
        let applied = runs.withLock { $0 }
        #expect(problems == [[:], [:], ["c": "renamed"]])
        #expect(applied == [["a"], ["b", "c"]] && batches.waitingCount == 0)
    }
}

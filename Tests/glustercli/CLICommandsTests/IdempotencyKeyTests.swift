import ArgumentParser
import Testing

@testable import CLIClient

@Suite struct IdempotencyKeyTests {
    /// A retry may run after an upgrade of glustercli, so the derived keys are fixed.
    @Test func stepsHaveStableKeys() throws {
        let common = try CommonOptions.parse(["--idempotency-key", "k"])
        #expect(common.key(for: nil) == "k")
        #expect(common.key(for: "a") == "k/af63dc4c8601ec8c")
        #expect(try CommonOptions.parse([]).key(for: "a") == nil)
    }

    @Test(arguments: ["", "a b", "ü", String(repeating: "k", count: 101)])
    func invalidKeysAreRejected(key: String) {
        #expect(throws: (any Error).self) { try CommonOptions.parse(["--idempotency-key", key]) }
    }
}

import GD2Error
import GlusterModel
import StoreAPI
import StoreTesting
import Testing

@testable import RESTControl

@Suite struct FeatureRecordsTests {
    private static func writeEpoch(_ store: InMemoryStore) async throws {
        let identity = try await store.identity()
        let value = try RecordCoding.encode(StoredEpoch(identity.epoch))
        _ = try await store.txn(if: [], then: [.put(key: identity.keys.epoch, value: value)])
    }

    @Test(arguments: [false, true])
    func aHolderWhoseLockHasExpiredCannotWrite(isTakenAgain: Bool) async throws {
        try await RESTFixture.with { rest in
            let records = FeatureRecords(local: rest.nodes.local)
            let key = try await rest.store.identity().keys.lock("feature/demo")
            var code: ErrorCode?
            do {
                try await ObjectLock.holding("feature/demo", rest.runner, for: "demo") {
                    try await records.setSettings(["a": "held"], "demo")
                    let holder = try await rest.store.get(key)?.value ?? []
                    _ = try await rest.store.txn(if: [], then: [.delete(key: key)])
                    if isTakenAgain {
                        _ = try await rest.store.txn(if: [], then: [.put(key: key, value: holder)])
                    }
                    try await records.setSettings(["a": "expired"], "demo")
                }
            } catch let error as GD2Error { code = error.code }
            #expect(code == .conflict)
            try await records.setSettings(["b": "unlocked"], "demo")
            #expect(try await records.settings("demo") == ["a": "held", "b": "unlocked"])
        }
    }

    @Test func aSettingCountsAsRestoredUntilItIsWrittenAgain() async throws {
        try await RESTFixture.with { rest in
            let records = FeatureRecords(local: rest.nodes.local)
            try await Self.writeEpoch(rest.store)
            try await records.setSettings(["a": "1", "b": "1"], "demo")
            #expect(try await records.restoredSettings("demo").isEmpty)
            await rest.store.raiseEpoch()
            await #expect(throws: GD2Error.self) { try await records.restoredSettings("demo") }
            try await Self.writeEpoch(rest.store)
            try await records.setSettings(["b": "1", "c": "1"], "demo")
            #expect(try await records.restoredSettings("demo") == ["a"])
        }
    }
}

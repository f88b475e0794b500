import Feature
import GD2Error
import Testing

@Suite struct RecordTableTests {
    private let table = RecordTable<[Int]>("demo")

    @Test func aDamagedRecordIsNeitherOverwrittenNorQuoted() async throws {
        let site = DeviceSite()
        try await site.setSettings(["a": "[secret"], "demo")
        let refusal = await site.refusal { try await table.set("a", [1], site) }
        #expect(refusal.contains("demo/a") && !refusal.contains("secret"))
        await #expect(throws: GD2Error.self) { try await table.all(site) }
        try await table.set("b", [2], site)
        #expect(try await site.settings("demo") == ["a": "[secret", "b": "[2]"])
        try await table.set("a", nil, site)
        #expect(try await table.all(site) == ["b": [2]])
    }

    @Test func onlyDifferencesAreWritten() throws {
        var changes: [String: String?] = [:]
        try table.add(
            ["a": [1], "b": [2]], over: ["a": [1], "c": [3]], prefix: "x/", to: &changes)
        let expected: [String: String?] = ["x/b": "[2]", "x/c": nil]
        #expect(changes == expected)
    }
}

import ArgumentParser
import FeatureAPI
import Testing

@testable import FeatureCommands

@Suite struct ExportCommandTests {
    @Test(arguments: [("gv0", "/"), ("gv0/", "/"), ("/gv0/a b/c", "/a b/c")])
    func theSourceIsAVolumeAndADirectory(source: String, path: String) async throws {
        let arguments = [source, "--gateway", "g", "--nfs", "--clients", "a, b", "--clients", "c"]
        let request = try await ExportCreate.asyncParse(arguments).request
        #expect(request.volume == "gv0" && request.path == path)
        #expect(request.options?.clients == ["a", "b", "c"] && request.options?.readOnly == nil)
    }

    @Test func groupsAreNumbersOrNone() async throws {
        let cases: [(String, [Int]?)] = [("7, 8", [7, 8]), ("none", []), ("", nil), ("7,x", nil)]
        for (text, expected) in cases {
            let command = try await SMBUserSet.asyncParse(["ann", "--groups", text])
            let request = try? command.request()
            #expect(request?.groups == expected)
        }
    }

    @Test(arguments: ["--clients", "--users"])
    func anEmptyListDoesNotOpenAnExport(option: String) async {
        await #expect(throws: (any Error).self) {
            try await ExportSet.asyncParse(["x", option, ""])
        }
    }
}

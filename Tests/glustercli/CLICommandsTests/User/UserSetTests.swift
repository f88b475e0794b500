import ArgumentParser
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct UserSetTests {
    private func volumes(_ arguments: [String]) throws -> [String]? {
        let ann = UserInfo(name: "ann", role: .viewer, volumes: ["web-*"], tokens: [])
        let command = try UserSet.parse(arguments + ["--role", "operator"])
        return command.user.volumes(existing: [ann])
    }

    @Test func omittedVolumesAreKept() throws {
        #expect(try volumes(["Ann"]) == ["web-*"])
        #expect(try volumes(["ann", "--volume", "a,b"]) == ["a", "b"])
        #expect(try volumes(["ann", "--all-volumes"]) == nil)
        #expect(try volumes(["bob"]) == nil)
    }

    @Test func allVolumesExcludesAList() {
        #expect(throws: (any Error).self) {
            try volumes(["ann", "--all-volumes", "--volume", "a"])
        }
    }
}

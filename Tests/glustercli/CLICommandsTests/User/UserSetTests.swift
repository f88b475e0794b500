import ArgumentParser
import CLIClient
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct UserSetTests {
    private func volumes(_ arguments: [String]) async throws -> [String]? {
        let ann = UserInfo(name: "ann", role: .viewer, volumes: ["web-*"], tokens: [])
        let command = try await UserSet.asyncParse(arguments + ["--role", "operator"])
        return command.user.volumes(existing: [ann])
    }

    @Test func omittedVolumesAreKept() async throws {
        #expect(try await volumes(["Ann"]) == ["web-*"])
        #expect(try await volumes(["ann", "--volume", "a,b"]) == ["a", "b"])
        #expect(try await volumes(["ann", "--all-volumes"]) == nil)
        #expect(try await volumes(["bob"]) == nil)
    }

    @Test(arguments: [[], ["--all-volumes"], ["--volume", "a"]] as [[String]])
    func serverKeepsOnlyOmittedVolumes(flags: [String]) async throws {
        let command = try await UserSet.asyncParse(["ann", "--role", "admin"] + flags)
        let keeps = command.user.request(role: .admin, existing: []).keepVolumes ?? false
        #expect(keeps == flags.isEmpty)
    }

    @Test func widenedAccessIsConfirmed() {
        var plan = DryRunInfo(changes: [PendingChange(.set, "user/ann", "changed")])
        #expect(plan.confirmationPrompt == nil)
        plan.changes.append(PendingChange(.set, "access/ann", "widened"))
        #expect(plan.confirmationPrompt != nil)
        #expect(plan.losses.isEmpty)
    }

    @Test func helpShowsTheDefaultTimeout() {
        let help = UserSet.helpMessage(includeHidden: true, columns: 200)
        #expect(help.contains("(default: 120)"))
    }

    @Test func allVolumesExcludesAList() async {
        await #expect(throws: (any Error).self) {
            try await volumes(["ann", "--all-volumes", "--volume", "a"])
        }
    }
}

import ArgumentParser
import CLIClient
import GD2Error
import Testing

@testable import CLICommands

@Suite struct VolumeReplaceBrickTests {
    @Test(
        arguments: [
            ([], false), (["force"], true), (["commit", "force"], true),
        ] as [([String], Bool)])
    func acceptsGlusterSyntax(arguments: [String], force: Bool) throws {
        #expect(try BrickReplacement.force(arguments) == force)
    }

    @Test(arguments: [["commit"], ["start"], ["force", "commit"], ["commit", "force", "now"]])
    func errorNamesTheAcceptedWords(arguments: [String]) {
        let error = #expect(throws: GD2Error.self) { try BrickReplacement.force(arguments) }
        #expect(error?.code == .invalid)
        #expect(error?.message.contains(#"expected "force" or "commit force""#) == true)
    }

    @Test func promptExplainsFences() throws {
        let (old, new) = (
            try BrickSpec(validating: "h3:/b/old"), try BrickSpec(validating: "h4:/b/new")
        )
        #expect(
            VolumeReplaceBrick.prompt("gv0", old, new, [])
                == "Replace h3:/b/old with h4:/b/new in volume gv0?")
        let fenced = VolumeReplaceBrick.prompt("gv0", old, new, ["h3"])
        #expect(
            fenced.contains("Keep clients from connecting to h3 until it has received this change.")
        )
        let two = VolumeReplaceBrick.prompt("gv0", old, new, ["h3", "h5"])
        #expect(
            two.contains(
                "Keep clients from connecting to h3, h5 until they have received this change."))
    }

    @Test func fenceCanBeRepeated() async throws {
        let command = try await VolumeReplaceBrick.asyncParse([
            "gv0", "h3:/a", "h4:/a", "commit", "force", "--fence", "h3", "--fence", "h5", "--yes",
        ])
        #expect(command.fences.fence == ["h3", "h5"] && command.arguments == ["commit", "force"])
        #expect(try await VolumeReplaceBrick.asyncParse(["gv0", "h3:/a"]).new == nil)
        await #expect(throws: (any Error).self) {
            try await VolumeReplaceBrick.asyncParse(["gv0"])
        }
    }
}

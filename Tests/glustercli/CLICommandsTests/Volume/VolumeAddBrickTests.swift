import ArgumentParser
import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct VolumeAddBrickTests {
    private static func request(_ arguments: [String]) async throws -> VolExpandReq {
        try await VolumeAddBrick.asyncParse(["gv0"] + arguments).request()
    }

    @Test func acceptsGlusterSyntax() async throws {
        let bricks = [BrickReq(peerid: "h1", path: "/a"), BrickReq(peerid: "h2", path: "/a")]
        let plain = try await Self.request(["h1:/a", "h2:/a/"])
        #expect(plain.bricks == bricks && plain.replica == nil && plain.force == false)
        let full = try await Self.request(
            ["replica", "3", "arbiter", "1", "h1:/a", "h2:/a", "force", "--fence", "h3"])
        #expect(full.bricks == bricks && full.replica == 3 && full.arbiter == 1)
        #expect(full.force == true && full.fence == ["h3"])
    }

    @Test(
        arguments: [
            ([], "new brick as HOST:/PATH"), (["force"], "new brick as HOST:/PATH"),
            (["h1"], "HOST:/PATH"),
            (["replica", "h1:/a"], "replica must be followed by a positive number"),
            (["replica", "0", "h1:/a"], "positive number"),
            (["arbiter", "1", "h1:/a"], "replica 3"),
            (["force", "h1:/a"], "HOST:/PATH"),
        ] as [([String], String)])
    func errorsSayWhatIsExpected(arguments: [String], says: String) async throws {
        let error = await #expect(throws: GD2Error.self) { try await Self.request(arguments) }
        #expect(error?.code == .invalid && error?.message.contains(says) == true)
    }
}

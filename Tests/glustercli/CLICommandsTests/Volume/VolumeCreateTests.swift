import ArgumentParser
import CLIClient
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct VolumeCreateTests {
    private static func request(_ line: String) throws -> VolCreateReq {
        let command = try VolumeCreate.parse(line.split(separator: " ").map(String.init))
        return command.request(try CreateArguments(command.arguments, force: command.forced.force))
    }

    @Test func hostsAreSentAsTyped() throws {
        let request = try Self.request(
            "gv0 replica 2 thin-arbiter 1 localhost:/a [2001:db8::2]:/b h9:/ta")
        let sets = try #require(request.subvols)
        #expect(sets.map { $0.bricks.map(\.peerid) } == [["localhost", "2001:db8::2"]])
        #expect(request.thinArbiter == "h9:/ta")
    }

    @Test func bricksFormSetsInTheGivenOrder() throws {
        let request = try Self.request("gv0 replica 2 arbiter 1 a:/1 b:/1 c:/1 a:/2 b:/2 c:/2")
        let sets = try #require(request.subvols)
        #expect(
            sets.map { $0.bricks.map(\.path) } == [
                ["/1", "/1", "/1"], ["/2", "/2", "/2"],
            ])
        #expect(sets.allSatisfy { $0.bricks.last?.type == "arbiter" })
    }

    @Test(arguments: [
        ("--replica 3", "replica 3"), ("--arbiter", "replica 2 arbiter 1"),
        ("replica 3 --arbiter", "replica 2 arbiter 1"),
        ("--disperse 6 --redundancy 1", "disperse 6 redundancy 1"),
    ])
    func layoutFlagsMatchGlustersArguments(flags: String, arguments: String) throws {
        let layouts = try [flags, arguments].map { text -> CreateArguments in
            let command = try VolumeCreate.parse(
                ["gv0"] + text.split(separator: " ").map(String.init))
            return try CreateArguments(command.layout.added(to: command.arguments), isSized: true)
        }
        #expect(layouts[0] == layouts[1])
    }

    @Test func onlyGivenFlagsAreSent() throws {
        let request = try Self.request("gv0 h:/b --reuse-bricks --create-brick-dir --force")
        #expect(request.flags == ["reuse-bricks": true, "create-brick-dir": true])
        #expect(request.force == true)
    }
}

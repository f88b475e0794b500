import CLICommands
import GD2Error
import Testing

@Suite struct CommandArgumentsTests {
    private static func arguments(_ line: String) -> [String] {
        line.split(separator: " ").map(String.init)
    }

    @Test(arguments: [
        // The order that scripts written for gluster use.
        ("--mode=script volume stop gv0", "volume stop --mode=script gv0"),
        ("--mode script volume stop gv0", "volume stop --mode script gv0"),
        ("-o json --timeout 5 pool list", "pool list -o json --timeout 5"),
        ("--yes volume delete gv0", "volume delete --yes gv0"),
        (
            "-y volume set gv0 -- network.ping-timeout -1",
            "volume set -y gv0 -- network.ping-timeout -1"
        ),
        ("volume stop gv0 --mode=script", "volume stop gv0 --mode=script"),
        ("volume help", "help volume"), ("volume help create", "help volume create"),
        ("volume group help", "help volume group"), ("volume set help", "volume set help"),
        ("volume set help user.a b", "volume set help user.a b"),
        ("help volume info", "help volume show"), ("--help", "--help"), ("", ""),
        ("volume --help", "volume --help"), ("volume start help", "volume start help"),
        ("vol info gv0", "volume show gv0"), ("volume stat gv0", "volume status gv0"),
        ("--mode", "--mode"),
        ("peer probe h2", "peer add h2"),
    ])
    func movesOptionsAfterTheCommand(line: String, parsed: String) throws {
        #expect(try CommandArguments.ordered(Self.arguments(line)) == Self.arguments(parsed))
    }

    @Test(arguments: [
        ("bogus", "unknown command \"bogus\"; valid commands: status, volume, doctor"),
        (
            "volume craete gv0 h:/b",
            "unknown command \"volume craete\"; valid commands: create, delete"
        ),
        ("--mode=script volume strat gv0", "unknown command \"volume strat\""),
        ("volume info --xml", "glustercli does not support --xml; use -o json"),
        ("volume sync gv0", "gluster's \"volume sync\" is not available in gd2 yet"),
        ("volume group crate x", "unknown command \"volume group crate\""),
    ])
    func unknownCommandErrorListsValidOnes(line: String, text: String) {
        let error = #expect(throws: GD2Error.self) {
            try CommandArguments.ordered(Self.arguments(line))
        }
        #expect(error?.code == .invalid)
        #expect(error?.message.contains(text) == true, "\(error?.message ?? "")")
    }

    @Test func validArgumentsAreUnchanged() throws {
        let arguments = ["volume", "list", "", "h:/b/café"]
        #expect(try CommandArguments.decoded(arguments.map { Array($0.utf8) }) == arguments)
        #expect(try CommandArguments.decoded([]) == [])
    }

    @Test func argumentsMustBeUTF8() {
        let path = Array("h:/b/\u{1b}caf".utf8) + [0xe9]
        let error = #expect(throws: GD2Error.self) {
            try CommandArguments.decoded([Array("volume".utf8), path])
        }
        #expect(
            error
                == GD2Error(.invalid, #"argument 2 ("h:/b/\x1bcaf\xe9") is not valid UTF-8"#))
        let long = #expect(throws: GD2Error.self) {
            try CommandArguments.decoded([Array(repeating: 0xff, count: 100_000)])
        }
        #expect((long?.message.utf8.count ?? 0) < 1_000)
    }
}

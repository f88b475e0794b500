import GD2Error
import Testing

@testable import GlusterFront

@Suite struct GlusterCallTests {
    /// gsyncd, Ansible and users put options in different positions.
    @Test func acceptsOptionsInAnyPosition() throws {
        let call = try GlusterCall([
            "--mode=script", "volume", "info", "--xml", "gv0", "--log-level=ERROR",
            "--timeout=600",
        ])
        #expect(call.arguments == ["volume", "info", "gv0"])
        #expect(call.isXML)
        #expect(call.options == ["--mode=script", "--timeout=600"])
    }

    /// A prompt that cannot be answered recommends this flag.
    @Test func yesSkipsPrompts() throws {
        #expect(try GlusterCall(["volume", "stop", "gv0", "--yes"]).options == ["--mode=script"])
    }

    @Test(arguments: ["--timeout=0", "--timeout=x", "--zml"])
    func rejectsInvalidOptions(_ option: String) {
        #expect(throws: GD2Error.self) { try GlusterCall([option, "volume", "info"]) }
    }

    @Test(
        arguments: [
            ("volume info", "volume info"), ("vol info gv0", "volume info"),
            ("v inf", "volume info"), ("v i", nil), ("peer status", "peer status"),
            ("pool list", "pool list"),
            ("volume reset gv0", "volume reset"), ("volume reset", nil), ("volume re", nil),
            ("volume foo", nil),
            ("volume", nil), ("foo", nil), ("volume quota gv0 list", "volume quota"), ("", nil),
        ] as [(String, String?)])
    func commandsCanBeAbbreviated(_ line: String, _ name: String?) {
        let fields = line.split(separator: " ").map(String.init)
        #expect((try? GlusterVerb.find(fields))?.name == name)
    }

    @Test func parsesWarningOptionsUntilDoubleHyphen() throws {
        let call = try GlusterCall(["--wignore", "volume", "--", "--wignore-partition"])
        #expect(call.ignoresWarnings && !call.ignoresPartitionWarning)
        #expect(call.arguments == ["volume", "--wignore-partition"])
    }

    @Test func unsupportedCommandIsNotReportedAsUnknown() {
        #expect(throws: Refusal.self) { try GlusterVerb.find(["nfs-ganesha", "enable"]) }
        #expect(throws: UnknownCommand.self) { try GlusterVerb.find(["volume", "barriers"]) }
    }

    @Test(arguments: [
        ("help", "global help"), ("help all", "snapshot create"), ("vol help", "volume sync"),
        ("volume quota help", "volume quota"), ("volume bitrot help", "volume bitrot"),
        ("peer help", "pool list"), ("global help", "get-state"), ("system help", "system:: getwd"),
    ])
    func helpPageListsItsCommands(_ line: String, _ command: String) throws {
        let page = try #require(GlusterHelp.answer(to: line.split(separator: " ").map(String.init)))
        #expect(page.contains(command))
    }

    @Test func executableNameSelectsGlusterMode() {
        #expect(GlusterFront.isCalled("/usr/sbin/gluster"))
        #expect(GlusterFront.isCalled("gluster"))
        #expect(!GlusterFront.isCalled("/usr/bin/glustercli"))
    }

    @Test(arguments: [
        ("peer detach h2 force", true), ("peer detach h2 h3", false), ("volume info a", true),
        ("volume info a b", false), ("volume delete a b", false),
        ("volume delete a force", true),
    ])
    func aSecondNameIsRefused(_ line: String, _ isAccepted: Bool) {
        let fields = line.split(separator: " ").map(String.init)
        #expect(((try? GlusterVerb.find(fields)) != nil) == isAccepted)
    }
}

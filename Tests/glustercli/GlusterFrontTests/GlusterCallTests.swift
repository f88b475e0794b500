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

    @Test func whatIsMissingSaysSo() {
        #expect(throws: Refusal.self) { try GlusterVerb.find(["volume", "sync", "gv0", "on"]) }
        #expect(
            GlusterHelp.missing(["volume", "sync", "h1"])?.contains(
                "glustercli doctor")
                == true)
        #expect(GlusterHelp.missing(["volume", "barriers"]) == nil)
    }

    @Test func executableNameSelectsGlusterMode() {
        #expect(GlusterFront.isCalled("/usr/sbin/gluster"))
        #expect(GlusterFront.isCalled("gluster"))
        #expect(!GlusterFront.isCalled("/usr/bin/glustercli"))
    }

    @Test(arguments: [
        ("peer detach h2 force", true), ("peer detach h2 h3", false), ("volume info a", true),
        ("volume info a b", false), ("volume delete a b", false),
    ])
    func aSecondNameIsRefused(_ line: String, _ isAccepted: Bool) {
        let fields = line.split(separator: " ").map(String.init)
        #expect(((try? GlusterVerb.find(fields)) != nil) == isAccepted)
    }
}

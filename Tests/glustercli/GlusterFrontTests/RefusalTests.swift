import FeatureAPI
import GD2Error
import Testing

@testable import GlusterFront

@Suite struct RefusalTests {
    private static func verb(_ name: String) throws -> GlusterVerb {
        try GlusterVerb.find(name.split(separator: " ").map(String.init))
    }

    @Test func errorsMatchGlusterdsFormat() throws {
        let error = GD2Error(.conflict, "it is full")
        let arguments = ["gv0", "a", "b"]
        let set = try Self.verb("volume set gv0 a b").refusal(error, arguments)
        #expect(set.line == "volume set: failed: it is full")
        let xml = set.xml.map { $0.written(0) }
        #expect(
            xml == ["<cliOp>volSet</cliOp>\n", "<output>Set volume unsuccessful</output>\n"])
        #expect(try Self.verb("volume heal gv0").refusal(error, arguments).line == "it is full")
        let start = try Self.verb("volume start gv0").refusal(error, arguments)
        #expect(start.line == "volume start: gv0: failed: it is full")
    }

    /// User-supplied file and option names must not be parsed as markup.
    @Test func textIsEscaped() {
        var brick = XML("brick", "a<b>&\u{1}")
        brick.attributes = [("uuid", "\"x\"")]
        brick.children = [XML("name", "n"), XML("none", "")]
        brick.isOnOneLine = true
        #expect(
            brick.written(1)
                == "  <brick uuid=\"&quot;x&quot;\">a&lt;b&gt;&amp;?<name>n</name><none/></brick>\n"
        )
        #expect(
            XML.document([XML("opRet", 0), XML("list", [XML("a", "b")])])
                == """
                <?xml version="1.0" encoding="UTF-8" standalone="yes"?>
                <cliOutput>
                  <opRet>0</opRet>
                  <list>
                    <a>b</a>
                  </list>
                </cliOutput>

                """)
    }

    @Test func aClusterOptionOnAVolumeNamesGlustersCommand() throws {
        let refusal = #expect(throws: Refusal.self) {
            try GlusterVerb.requireSettable(["cluster.brick-multiplex": "on"])
        }
        #expect(refusal?.message.contains("'gluster volume set all cluster.brick-") == true)
        try GlusterVerb.requireSettable(["group": "virt", "user.a": "b", "auth.allow": "*"])
    }

    @Test func aFailedStartIsUndoneOnlyWithoutClients() {
        func brick(_ kinds: [String]?) -> BrickDetail {
            var detail = BrickDetail(name: "h1:/b")
            detail.clients = kinds?.map {
                BrickClient(address: "", kind: $0, readBytes: 0, writtenBytes: 0, opVersion: 0)
            }
            return detail
        }
        let idle = [brick(["gd2-shd", "gd2-brickd"]), brick(nil)]
        #expect(GlusterVerb.stopBlocker(idle, running: 1) == nil)
        #expect(GlusterVerb.stopBlocker(idle, running: 2) != nil)
        #expect(GlusterVerb.stopBlocker([brick(["gd2-shd", "fuse"])], running: 1) != nil)
    }
}

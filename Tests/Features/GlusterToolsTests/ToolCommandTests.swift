import FeatureAPI
import FeatureModel
import GD2Error
import Seeded
import Testing

@testable import FeatureControl

@Suite struct ToolCommandTests {
    private static func command(_ text: String) throws -> ToolCommand {
        try ToolCommand(text.split(separator: " ").map(String.init))
    }

    private static let accepted = [
        "copy /events/webhooks.json", "copy /glusterfind/.keys/s1_gv0_secret.pem.pub",
        "execute add_secret_pub root /glusterfind/.keys/s1_gv0_secret.pem.pub",
        "execute add_secret_pub geo geo-replication/a_b_common_secret.pem.pub",
        "execute eventsapi.py node-webhook-test http://h1:9000/x . .", "execute gsec_create",
        "execute georep-sshkey.py node-generate .", "execute mountbroker.py node-remove . geo",
        "execute mountbroker.py node-setup /var/mountbroker-root geo",
    ]

    @Test func acceptsWhatTheToolsSend() throws {
        for text in Self.accepted { _ = try Self.command(text) }
    }

    @Test(arguments: [
        "execute", "execute hello", "execute ../gsyncd", "execute gsec_create x",
        "execute eventsapi.py sync", "execute mountbroker.py node-setup /a/../etc geo",
        "execute mountbroker.py node-add gv0 -x", "execute add_secret_pub root events/config.json",
        "copy glusterd.info", "copy events/../events/config.json", "copy events/config.json x",
        "copy geo-replication/secret.pem", "output",
    ])
    func rejectsEverythingElse(text: String) {
        #expect(throws: GD2Error.self) { try Self.command(text) }
    }

    @Test func damagedCommandsStayInTheKnownDirectories() {
        let seed = UInt64.random(in: 0...UInt64.max)
        var random = SplitMix(seed: seed)
        let known = [["events"], ["glusterfind", ".keys"], ["geo-replication"]]
        for round in 0..<1_000 {
            var text = Array(Self.accepted[round % Self.accepted.count])
            let piece = ["/", "..", "/../", " ", "\n", "\0"].randomElement(using: &random) ?? ""
            text.insert(contentsOf: piece, at: Int.random(in: 0...text.count, using: &random))
            guard let file = (try? Self.command(String(text)))?.file else { continue }
            #expect(known.contains(file.directories), "seed \(seed)")
            #expect(file.name.utf8.allSatisfy { $0 > 0x20 && $0 != 0x2f }, "seed \(seed)")
        }
    }

    @Test func geoReplicationKeysNeedEveryNode() throws {
        let strict = try Self.accepted.filter { try !Self.command($0).skipsUnreachableNodes }
        #expect(strict == [Self.accepted[3], "execute gsec_create"])
    }

    @Test func onlyKeyGeneratorsSignTheirOutput() {
        let signed = Self.accepted.filter {
            ToolRunReq.printsKeys($0.split(separator: " ").map(String.init))
        }
        #expect(signed == ["execute gsec_create", "execute georep-sshkey.py node-generate ."])
    }

    @Test func mountbrokerChangesTheUsersOfMatchingVolumes() throws {
        func users(after text: String) throws -> [String]? {
            try BrokerChange(Self.command("execute mountbroker.py " + text))?
                .users(["a", "b"], of: "gv0")
        }
        #expect(try users(after: "node-add gv0 c") == ["a", "b", "c"])
        #expect(try users(after: "node-add gv0 a") == ["a", "b"])
        #expect(try users(after: "node-add gv1 c") == ["a", "b"])
        #expect(try users(after: "node-remove . a") == ["b"])
        #expect(try users(after: "node-remove gv0 .") == [])
        #expect(try users(after: "node-remove . .") == nil)
    }
}

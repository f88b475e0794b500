import ClusterFormat
import GD2Error
import Testing

@Suite struct ReadingTests {
    @Test func optionValuesStayAsTyped() throws {
        let file = try parse("options: {a: off, b: 010, c: 1.10, d: null, e: '', no: 0x1F}")
        let expected = ["a": "off", "b": "010", "c": "1.10", "d": "null", "e": "", "no": "0x1F"]
        #expect(file.options == expected)
    }

    @Test func valuesAreConverted() throws {
        let file = try parse(allSections)
        #expect(file.nodes.map(\.name) == ["h1", "h2", "h3"])
        #expect(file.volumes[0].sizeBytes == 1_649_267_441_664)
        #expect(file.volumes[0].started == nil)
        #expect(file.volumes[1].clients == ClusterFile.Clients.only([]))
        #expect(file.smbUsers[0].name == "ann")
        #expect(file.exports[0].path == "/home")
        #expect(file.repair?.afterSeconds == 7_200)
    }

    @Test func ownKeysOverrideMergedKeys() throws {
        let file = try parse("volumes:\n  a: &a {size: 1K, replica: 3}\n  b: {replica: 2, <<: *a}")
        #expect(file.volumes[1].sizeBytes == 1_024)
        #expect(file.volumes[1].replica == 2)
    }

    @Test func windowsTextIsAccepted() throws {
        let file = try parse("\u{feff}nodes:\r\n  - h1\r\nrepair: {}\r\n")
        #expect(file.nodes == [ClusterFile.Node(name: "h1")])
    }

    @Test func unknownKeyHasItsLineAndASuggestion() {
        let message = outcome("volumes:\n  gv0:\n    size: 1G\n    replicas: 3")
        #expect(message == #"f:4: volumes.gv0: unknown key "replicas"; did you mean "replica"?"#)
    }

    static let mistakes: [(String, String)] = [
        ("", "f:1: the file is empty"),
        ("nodes:\n\th1:", "f:2: invalid YAML"),
        ("nodes:\n  h1: \u{1}", "f:2: invalid YAML"),
        ("nodes: []\nnodes: []", "f:2: duplicate key"),
        ("nodes: []\n---\nusers: []", "f:3: the file has a second"),
        ("nodes: &a [*a]", "f:1: unknown alias"),
        ("nodes: !include x", "f:1: tags"),
        ("nodes:\n- h1\n- h1", "f:3: nodes:"),
        ("nodes: {h1: {ssh: -v}}", "f:1: nodes.h1.ssh:"),
        ("nodes: {h1: {devices: [/dev/disk/]}}", "f:1: nodes.h1.devices:"),
        ("options:\n  a:", "f:2: options.a:"),
        ("repair:", "f:1: repair:"),
        ("repair: {after: 30}", "f:1: repair.after:"),
        ("volumes:\n- name: a", "f:1: volumes:"),
        ("volumes: [a]", "f:1: volumes.a: set size"),
        ("volumes: {a: {size: 500}}", "f:1: volumes.a.size:"),
        ("volumes: {a: {size: 9999P}}", "f:1: volumes.a.size:"),
        ("volumes: {a: {bricks: 'h1:/b'}}", "f:1: volumes.a: set replica"),
        ("volumes: {a: {bricks: 'h1:/b', replica: 3}}", "f:1: volumes.a.bricks:"),
        ("volumes:\n  a:\n    size: 1G\n    arbiter: 1", "f:4: volumes.a.arbiter:"),
        ("volumes: {a: {size: 1G, clients: 10.0.0/24}}", "f:1: volumes.a.clients:"),
        ("volumes: {a: {size: 1G, options: {auth.allow: x}}}", "f:1: volumes.a.options."),
        ("nodes: [h1]\nvolumes: {a: {size: 1G, nodes: h2}}", "f:2: volumes.a.nodes:"),
        (
            "volumes:\n  a: &a {size: 1G, snapshots: {s: {every: 1h, keep: 1}}}\n  b: *a",
            "f:2: volumes.b.snapshots.s:"
        ),
        ("store-backups: {t: {every: 1h, at: '02:00'}}", "f:1: store-backups.t.at:"),
        ("exports: {e: {volume: a, gateway: g, smb: on}}", "f:1: exports.e: the key"),
        ("exports: {e: {volume: a, gateway: g, clients: []}}", "f:1: exports.e.clients:"),
        ("exports: {e: {volume: a, gateway: g, clients: all}}", "f:1: exports.e: set nfs"),
    ]

    @Test(arguments: ReadingTests.mistakes)
    func mistakeIsLocated(text: String, start: String) {
        let message = outcome(text)
        #expect(message.hasPrefix(start))
    }

    @Test(arguments: [
        "smb-users: {ann: {password: hunter2}}", "RESTIC_PASSWORD=hunter2",
        "backup-targets: {t: {url: 's3:https://a:hunter2@host/b'}}",
        "notifications: {webhooks: ['https://a:hunter2@host/']}",
        "notifications: {webhooks: {'https://host/hunter2': {token: x}}}",
    ])
    func misplacedSecretIsNotPrinted(text: String) {
        let message = outcome(text)
        #expect(message.hasPrefix("f:1: "))
        #expect(!message.contains("hunter2"))
    }

    @Test func problemsAreListedUpToALimit() {
        let message = outcome((1...25).map { "key\($0): 1\n" }.joined())
        #expect(message.contains("f:20: "))
        #expect(message.hasSuffix("and 5 more"))
    }

    @Test func sizeNestingAndAliasesAreLimited() {
        #expect(
            outcome(String(repeating: "#", count: ClusterSource.bytesMax + 1)).contains("4 MiB"))
        #expect(outcome(String(repeating: "[", count: 100_000)).contains("nested"))
        for (copies, expected) in [(1, "nested"), (9, "aliases expanded")] {
            var text = "a0: &a0 x\n"
            for level in 1...30 {
                let aliases = String(repeating: "*a\(level - 1), ", count: copies)
                text += "a\(level): &a\(level) [\(aliases)]\n"
            }
            #expect(outcome(text).contains(expected))
        }
    }

    @Test func sourceLocatesKeysAndSecrets() throws {
        let source = try ClusterSource(Array("nodes:\n- h1\n- h2".utf8), path: "site/c.yaml")
        #expect(
            source.problem("x", at: ["nodes", "h2", "ssh"]) == "site/c.yaml:3: nodes.h2.ssh: x")
        #expect(source.resolve("secret") == "site/secret")
        #expect(source.resolve("/secret") == "/secret")
    }
}

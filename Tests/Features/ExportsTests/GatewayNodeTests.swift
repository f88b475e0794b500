import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import NodeTesting
import RESTAPI
import Seeded
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct GatewayNodeTests {
    /// Node h1 of an ``ExportSite``.
    private final class Node: QuietNode {
        let site: ExportSite
        let directories: NodeDirectories
        let commands = Mutex<[String]>([])

        init(_ site: ExportSite, in state: String) {
            self.site = site
            directories = NodeDirectories(
                state: state, logs: "", run: "", gluster: "", programs: "")
        }

        func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
            try await site.settings(feature)
        }

        func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
            async throws(GD2Error) -> ClientRun
        {
            commands.withLock { $0.append("\(arguments[0]) \(arguments[arguments.count - 1])") }
            return ClientRun(status: 0, output: "")
        }
    }

    private func bundle(_ site: ExportSite, on node: UInt64 = 1) throws -> GatewayBundle {
        let records = try site.records
        return try #require(
            GatewayBundle(try records.gateway("office"), in: records, on: ExportSite.id(node)))
    }

    /// Reads a string as Ganesha does (config_parsing/analyse.c, `save_token`). Returns nil unless
    /// the closing quote is the last byte.
    private func unquoted(_ text: String) -> [UInt8]? {
        var (rest, value) = (Array(text.utf8).dropFirst(), [UInt8]())
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "\"") { return rest.isEmpty ? value : nil }
            value.append(byte == UInt8(ascii: "\\") ? rest.popFirst() ?? 0 : byte)
        }
        return nil
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func pathsStayText(seed: UInt64) async throws {
        var random = SplitMix(seed: seed)
        let pieces = ["\"", "\\", "\u{301}", "%U", ";", "}", "#", " ", "[x]", "n", "é", "'"]
        let path =
            "/hostile-" + (0..<30).map { _ in pieces.randomElement(using: &random) ?? "" }.joined()
        let site = try await ExportSite.withGateway()
        var request = ExportSite.share(path, name: "x") { $0.clients = ["10.0.0.9"] }
        request.nfs = true
        try await site.add(request)
        let files = try bundle(site).files
        #expect(files.filter { $0.value.contains("hostile") }.map(\.key) == ["ganesha.conf"])
        #expect(unquoted(GaneshaConfig.quoted(path)) == Array(path.utf8))
        #expect(
            files["ganesha.conf"]?.contains("Volpath = \(GaneshaConfig.quoted(path));\n") == true)
    }

    @Test(arguments: [
        ("eth0", #"eth0\nnotify /x"#), ("10.0.0.1", #"10.0.0.1\n}"#), (#""x""#, #""x]\n[y""#),
        (#"\/p"#, #"\/..\/p"#), (#""gv0""#, #""gv0\";""#),
    ])
    func tamperedRecordsNeverReachAFile(old: String, new: String) async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/p", name: "x"))
        let settings = site.state.withLock { $0.settings }.mapValues {
            $0.replacing(old, with: new)
        }
        #expect(throws: GD2Error.self) { try ExportRecords(settings) }
    }

    @Test func serversHaveTheSameFilesOnEveryNode() async throws {
        let site = try await ExportSite.withGateway()
        #expect(try bundle(site).files.keys.sorted() == ["keepalived.conf"])
        try await site.apply { try $0.createUser(SMBUserCreateReq(name: "ann", password: "x")) }
        var request = ExportSite.share("/") {
            ($0.clients, $0.readOnly, $0.rootSquash) = (["10.0.0.9", "10.1.2.3/16"], true, true)
            $0.users = ["ann"]
        }
        request.nfs = true
        try await site.add(request)
        let (one, two) = (try bundle(site), try bundle(site, on: 2))
        #expect(one.files.filter { two.files[$0] != $1 }.map(\.key) == ["keepalived.conf"])
        for (file, line) in [
            ("ganesha.conf", "Bind_Addr = 10.0.0.50;"), ("ganesha.conf", "Access_Type = None;"),
            ("ganesha.conf", "Clients = 10.0.0.9, 10.1.0.0/16;"),
            ("ganesha.conf", "= Root_Squash;"),
            ("ganesha.conf", "Access_Type = RO;"), ("ganesha.conf", "Lease_Lifetime = 90;"),
            ("ganesha.conf", #"Plugins_Dir = "/usr/lib/gd2/ganesha";"#),
            ("smb.conf", "hosts allow = 10.0.0.9 10.1.0.0/16"),
            ("smb.conf", "read only = yes\nguest ok = no"), ("smb.conf", "valid users = ann"),
            ("passwd", "ann:x:200001:200000:"), ("keepalived.conf", "priority 48"),
            ("keepalived.conf", "{\n        10.0.0.1\n        10.0.0.3\n    }"),
        ] {
            #expect(two.files[file]?.contains(line) == true, "\(file): \(line)")
        }
        #expect(one.ports(of: "office").map(\.port) == [2_049, 445])
    }

    @Test func aNodeFollowsTheStoreButNotBackwards() async throws {
        try await TemporaryFolder.with { directory in
            let site = ExportSite()
            let node = Node(site, in: directory)
            var files = GatewayFiles(node)
            files.runDirectory = directory + "/run"
            let sync = GatewaySync(node: node, files: files)
            try await site.addGateway("office", "10.0.0.50/24")
            let before = site.state.withLock { $0.settings }
            try await site.add(ExportSite.share("/a"))
            let after = site.state.withLock { $0.settings }
            try await sync.run()
            #expect(node.commands.withLock { $0 } == ["enable gluster-gateway@office"])
            #expect(try files.ports().map(\.port) == [445])
            for restored in [before, [:]] {
                site.state.withLock { $0.settings = restored }
                try await sync.run()
                #expect(files.bundle("office")?.exports.count == 1)
            }
            site.state.withLock { $0.settings = after }
            try await site.apply {
                try await $0.editGateway("office", GatewayEditReq(nodes: ["h2"]))
            }
            try await sync.run()
            #expect(node.commands.withLock { $0.last } == "disable gluster-gateway@office")
            #expect(!files.exist)
        }
    }

    @Test func aNodePausesARenamedVolumeAndResumesWithoutTheStore() async throws {
        try await TemporaryFolder.with { directory in
            let site = try await ExportSite.withGateway()
            var request = ExportSite.share("/a") { $0.clients = ["10.0.0.9"] }
            request.nfs = true
            try await site.add(request)
            try site.rename(to: "new")
            let (node, pauses) = (Node(site, in: directory), GatewayPauses())
            var files = GatewayFiles(node)
            files.runDirectory = directory + "/run"
            try await GatewaySync(node: node, files: files, pauses: pauses).run()
            let served = files.bundle("office")
            let lead = await setState(.stopped, node, pauses)
            #expect(lead == ExportLimits.pauseLead)
            // A restarted gd2-brickd has no view yet.
            for known in [pauses, GatewayPauses()] {
                try await GatewaySync(node: node, files: files, pauses: known).run()
                let paused = try #require(files.bundle("office"))
                #expect(paused.exports.isEmpty && paused.paused == served?.exports)
                #expect(paused.files["ganesha.conf"] == nil && paused.files["smb.conf"] == nil)
                #expect(paused.ports(of: "office").count == 2)
            }
            site.state.withLock { $0.settings = [:] }
            let delay = await setState(.started, node, pauses)
            #expect(delay == .zero)
            #expect(files.bundle("office") == served)
        }
    }

    /// Starts or stops the first volume. Returns for how long the node delayed its bricks.
    private func setState(_ state: VolumeState, _ node: Node, _ pauses: GatewayPauses) async
        -> Duration
    {
        let site = node.site
        let before = site.state.withLock { $0 }
        site.state.withLock { $0.volumes[0].head.state = state }
        let (old, all) = (before.volumes[0], site.state.withLock { $0.volumes })
        let update = VolumeUpdate(old: [old.id: old], new: [old.id: all[0]], peers: [:]) {
            all.contains(where: $0)
        }
        let clock = ServiceClock(
            now: { .zero }, unixMs: { 0 },
            sleep: { time in site.state.withLock { $0.elapsed += time } })
        await pauses.see(update, on: node, clock: clock)
        return site.state.withLock { $0.elapsed } - before.elapsed
    }

    @Test func damagedConfigurationIsNotAnEmptyListOfPorts() throws {
        try TemporaryFolder.with { directory in
            let files = GatewayFiles(Node(ExportSite(), in: directory))
            try FileManager.default.createDirectory(
                atPath: files.directory + "/office", withIntermediateDirectories: true)
            #expect(try files.ports().isEmpty)
            try Data("{".utf8).write(to: URL(filePath: files.directory + "/office/config.json"))
            #expect(throws: GD2Error.self) { try files.ports() }
        }
    }

    @Test func missingPackagesAreNamed() throws {
        let needs = GatewayCalls.Needs(
            address: try FloatingAddress("10.0.0.50/24"), nfs: true, smb: false)
        let missing = GatewayHandlers.missingPackages(for: needs) {
            !$0.contains("libfsal") && !$0.contains("smbd") && !$0.contains("keepalived")
        }
        #expect(missing == ["keepalived", "nfs-ganesha-gluster"])
    }

    @Test func directoriesAreCreatedButLinksAreNotFollowed() throws {
        try TemporaryFolder.with { directory in
            func examine(_ path: String, creates: Bool) throws -> GatewayCalls.DirectoryAccess {
                let name = try ExportName("x", of: .export)
                let export = try Export(
                    id: 1, name: name, gateway: name, volume: VolumeName(validating: "gv0"),
                    path: VolumePath(validating: path))
                return try GatewayHandlers.examine(
                    GatewayCalls.Directory(of: export), below: directory, creates: creates)
            }
            let before = try examine("/a/b", creates: false)
            #expect(before == .missing)
            #expect(access(directory + "/a", F_OK) != 0)
            let after = try examine("/a/b", creates: true)
            #expect(after != .missing)
            #expect(symlink("a", directory + "/link") == 0)
            #expect(throws: GD2Error.self) { try examine("/link/c", creates: true) }
            #expect(access(directory + "/a/c", F_OK) != 0)
        }
    }
}

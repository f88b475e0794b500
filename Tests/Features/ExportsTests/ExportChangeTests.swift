import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing
import VolumeOptions

@testable import FeatureControl

@Suite struct ExportChangeTests {
    private func refusal(
        _ site: ExportSite, name: String = "lab", address: String = "10.0.0.51/24",
        nodes: [String] = ["h1", "h2"]
    ) async -> String {
        await site.refusal {
            try await $0.createGateway(GatewayCreateReq(name: name, address: address, nodes: nodes))
        }
    }

    @Test func gatewaysStartOnDifferentNodes() async throws {
        let site = try await ExportSite.withGateway()
        try await site.addGateway("Lab", " 10.0.0.51/255.255.255.0")
        let gateways = try site.records.sortedGateways
        #expect(
            gateways.map { "\($0.name) \($0.address)" } == [
                "lab 10.0.0.51/24", "office 10.0.0.50/24",
            ])
        #expect(gateways.map { $0.members.map(\.peer.low) } == [[2, 3, 1], [1, 2, 3]])
        #expect(gateways.map(\.routerID) == [2, 1])
        #expect(FailoverOptions.slow(in: try await site.volume(SharedStorage.volumeName)).isEmpty)
    }

    @Test(arguments: [
        "10.0.0.51", "10.0.0.0/24", "10.0.0.255/24", "10.0.0.51/32", "10.0.0.51/0", "224.0.0.18/24",
        "127.0.0.2/8", "fe80::1/64", "h1/24", "10.0.0.51/24\n}", "",
    ])
    func unusableAddressesAreRejected(address: String) async {
        #expect(await refusal(ExportSite(), address: address).hasPrefix("invalid address"))
    }

    @Test(arguments: ["", "-a", "a b", "a/b", "..", "a\n", "a%i", "a@b", "é", "a]", "a\"", "a`"])
    func unsafeNamesAreRejected(name: String) async throws {
        for kind in [ExportName.Kind.gateway, .export, .user] {
            #expect(throws: GD2Error.self) { try ExportName(name, of: kind) }
        }
    }

    @Test func aGatewayNeedsUsableNodesAndAFreeAddress() async throws {
        let site = try await ExportSite.withGateway()
        #expect(await refusal(site) == "")
        #expect(await refusal(site, name: "OFFICE").contains("already exists"))
        #expect(
            await refusal(site, address: "10.0.0.50/16").contains("office already uses 10.0.0.50"))
        #expect(await refusal(site, nodes: ["h1", "h1"]).contains("listed twice"))
        #expect(await refusal(site, nodes: []).contains("1 to 8 nodes"))
        var taken = GatewaySite()
        taken.isTaken = true
        let cases: [(Result<GatewaySite, GD2Error>, String)] = [
            (.success(taken), "already in use"),
            (.success(GatewaySite()), "h2 has no address in 10.0.0.0/24"),
            (.failure(GD2Error(.dependency, "install keepalived")), "on h2, install keepalived"),
            (.failure(GD2Error(.unavailable, "down")), "on h2, down"),
        ]
        for (answer, text) in cases {
            site.state.withLock { $0.sites[2] = answer }
            #expect(await refusal(site).contains(text))
        }
    }

    @Test func sharedStorageMustHaveAMajorityQuorum() async throws {
        let site = ExportSite()
        site.state.withLock {
            $0.volumes = [ExportSite.volume(SharedStorage.volumeName, copies: 2)]
        }
        #expect(await refusal(site).contains("three nodes"))
        site.state.withLock { ($0.volumes, $0.down) = ([], [3, 4]) }
        #expect(await refusal(site).contains("three nodes"))
    }

    @Test func aDryRunChangesNothing() async throws {
        let site = try await ExportSite.withGateway()
        site.state.withLock { ($0.directory, $0.calls) = (.missing, []) }
        let before = try site.records
        let plan = try await ExportChange.plan(site) {
            try await $0.createExport(ExportSite.share("/a/b"))
        }
        #expect(plan.changes.contains { $0.text == "directory gv0/a/b would be created" })
        #expect(plan.changes.last?.object == "export/b")
        #expect(try site.records == before)
        #expect(try await site.volume("gv0").options.isEmpty)
        #expect(site.state.withLock { $0.calls } == ["gateways.site", "exports.directory"])
    }

    @Test func anExportKeepsTheVolumesTimeouts() async throws {
        let site = try await ExportSite.withGateway()
        site.state.withLock {
            $0.volumes[0].options = CreateOptions.options(for: $0.volumes[0].topology.layout)
        }
        var expected = try await site.volume("gv0").options
        expected["features.uss"] = "on"
        try await site.add(ExportSite.share("/") { $0.previousVersions = true })
        #expect(try await site.volume("gv0").options == expected)
        #expect(try await ExportHealth.examine(site).isEmpty)
        site.state.withLock { $0.volumes[1].options["client.tcp-user-timeout"] = "30" }
        #expect(try await ExportHealth.examine(site).map(\.code) == ["FAILOVER_SLOW"])
    }

    @Test func doctorOffersToResetOnlyTheTimeoutsThatAnExportSet() async throws {
        let site = try await ExportSite.withGateway()
        site.state.withLock {
            $0.volumes[0].options = FailoverOptions.timeouts
            $0.volumes[0].options["server.tcp-user-timeout"] = "20"
        }
        let command =
            "glustercli volume reset gv0 client.keepalive-count client.keepalive-interval "
            + "client.keepalive-time client.tcp-user-timeout"
        #expect(try await ExportHealth.examine(site).map(\.command) == [command])
        site.state.withLock { $0.schema = 4 }
        #expect(try await ExportHealth.examine(site).isEmpty)
    }

    @Test func exportIDsAreNotReusedAndRevisionsGrow() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a"))
        let first = try site.records.gateway("office").revision
        try await site.apply { try $0.deleteExport("A") }
        try await site.add(ExportSite.share("/a"))
        #expect(try site.records.export("a").id == 2)
        #expect(try site.records.gateway("office").revision == first + 2)
    }

    @Test(arguments: [
        ("/p", true), ("/p/q", true), ("/", true), ("//p/", true), ("/pq", false), ("/q/p", false),
    ])
    func twoGatewaysNeverShareADirectoryOverSMB(path: String, isRefused: Bool) async throws {
        let site = try await ExportSite.withGateway()
        try await site.addGateway("lab", "10.0.0.51/24")
        try await site.add(ExportSite.share("/p"))
        for (gateway, expected) in [("lab", isRefused), ("office", false)] {
            let text = await site.refusal {
                try await $0.createExport(ExportSite.share(path, name: "x", on: gateway))
            }
            #expect(expected ? text.contains("SMB locks") : text.isEmpty)
        }
    }

    @Test func overlappingExportsWarnAboutLocks() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/p"))
        for (path, warns) in [("/", true), ("/q", false)] {
            var request = ExportSite.share(path) { $0.clients = ["10.0.0.9"] }
            (request.nfs, request.smb) = (true, false)
            let plan = try await ExportChange.plan(site) { try await $0.createExport(request) }
            #expect(
                plan.notes.contains(
                    "file locks on this export are not visible to clients of export p") == warns)
        }
    }

    @Test(arguments: [("10.0.0.0/16", true), ("10.0.0.0/25", false)])
    func planShowsWidenedAccess(subnet: String, isWider: Bool) async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/p") { $0.clients = ["10.0.0.0/24"] })
        var options = ExportOptions()
        options.clients = [subnet]
        let plan = try await ExportChange.plan(site) { try await $0.editExport("p", options) }
        let objects = plan.changes.map(\.object)
        #expect(objects.contains("access/p") == isWider)
    }

    @Test func aRestrictedExportOfAnOpenVolumeIsReported() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/public") { $0.guest = true })
        #expect(try await OpenVolumes.examine(site).isEmpty)
        let (request, command) = (
            ExportSite.share("/p"), "glustercli volume set gv0 auth.allow none"
        )
        let plan = try await ExportChange.plan(site) { try await $0.createExport(request) }
        #expect(plan.notes.contains { $0.hasSuffix(command) })
        try await site.add(request)
        #expect(try await OpenVolumes.examine(site).map(\.command) == [command])
        site.state.withLock { $0.volumes[0].options["auth.allow"] = "none" }
        #expect(try await OpenVolumes.examine(site).isEmpty)
    }

    @Test func nestedExportsWarnAboutBypassedRestrictions() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/p/q") { $0.clients = ["10.0.0.0/24"] })
        let cases: [(ExportCreateReq, String?)] = [
            (ExportSite.share("/p"), "bypass the restrictions of export q"),
            (ExportSite.share("/p") { $0.clients = ["10.0.0.9/25"] }, nil),
            (ExportSite.share("/p/q/r") { $0.readOnly = true }, "available through export q"),
            (ExportSite.share("/p/q/r"), nil), (ExportSite.share("/p/qq") { $0.guest = true }, nil),
        ]
        for (request, expected) in cases {
            let plan = try await ExportChange.plan(site) { try await $0.createExport(request) }
            let notes = plan.notes.filter { $0.contains("restrictions") }
            #expect(
                notes.map { $0.contains(expected ?? "none") } == (expected == nil ? [] : [true]))
        }
    }

    @Test(arguments: [true, false])
    func onlyExportsThatWouldStopWorkingBlockAMove(failsEverywhere: Bool) async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a"))
        var (active, standby) = (GatewayReport(.active), GatewayReport(.standby))
        standby.failedExports = ["a": "no directory"]
        if failsEverywhere { active.failedExports = standby.failedExports }
        site.state.withLock { [active, standby] in $0.reports = [1: active, 2: standby] }
        let plan = try? await ExportChange.plan(site) {
            try await $0.moveGateway("office", GatewayMoveReq(node: "h2"))
        }
        #expect((plan != nil) == failsEverywhere)
    }

    @Test func contradictoryExportsAreRejected() async throws {
        let site = try await ExportSite.withGateway()
        func nfs(_ change: (inout ExportOptions) -> Void) -> ExportCreateReq {
            var request = ExportSite.share("/", change)
            (request.nfs, request.smb) = (true, false)
            return request
        }
        var storage = ExportSite.share("/")
        storage.volume = SharedStorage.volumeName
        let cases: [(ExportCreateReq, String)] = [
            (nfs { _ in }, "requires a list of allowed clients"),
            (nfs { $0.clients = ["*"] }, "invalid subnet"),
            (nfs { $0.clients = ["10.0.0.9/3"] }, "from the whole subnet 0.0.0.0/3"),
            (nfs { $0.clients = ["fd00::/64"] }, "same IP version"),
            (nfs { $0.clients = ["10.0.0.0/8", "fd00::/112"] }, "/100 to /127"),
            (nfs { ($0.clients, $0.guest) = (["10.0.0.9"], true) }, "only to SMB"),
            (ExportSite.share("/") { $0.rootSquash = true }, "only to NFS"),
            (ExportSite.share("/") { $0.users = ["ann"] }, "does not exist"),
            (ExportSite.share("/a/../b"), "must not contain"),
            (ExportSite.share("/a\nb", name: "x"), "control characters"),
            (ExportSite.share("/my files"), "--name"), (ExportSite.share("/Homes"), "reserved"),
            (storage, "own state"),
        ]
        for (request, text) in cases {
            #expect(await site.refusal { try await $0.createExport(request) }.contains(text))
        }
    }

    @Test func aChangeFailsWhileTheActiveNodeHasNotAppliedIt() async throws {
        let site = try await ExportSite.withGateway()
        try await site.add(ExportSite.share("/a"))
        site.state.withLock { $0.down = [1] }
        let error = await #expect(throws: GD2Error.self) {
            try await site.apply { try $0.deleteExport("a") }
        }
        #expect(error?.code == .timedOut && error?.message.contains("h1 is unknown") == true)
        site.state.withLock { ($0.down, $0.reports[1]) = ([], GatewayReport(.active)) }
        await #expect(throws: GD2Error.self) { try await site.add(ExportSite.share("/b")) }
        site.state.withLock { ($0.down, $0.reports) = ([3], [:]) }
        try await site.add(ExportSite.share("/c"))
    }

    @Test func passwordsAreStoredOnlyAsHashes() async throws {
        let site = try await ExportSite.withGateway()
        let request = SMBUserCreateReq(name: "Ann", password: "Password")
        // The example of [MS-NLMP] 4.2.2.1.2.
        let hash = "A4F49C406510BDCAB6824EE7C30FD852"
        let plan = try await ExportChange.plan(site) { try $0.createUser(request) }
        try await site.apply { try $0.createUser(request) }
        let user = try site.records.user("ann")
        #expect(user.ntHash == hash && user.uid == 200_001)
        let shown = "\(plan) \(user) \(user.info) \(site.state.withLock { $0.events })"
        #expect(!shown.contains(hash) && !shown.contains("Password"))
        #expect(!site.state.withLock { "\($0.settings)" }.contains("Password"))
    }

    @Test func aListedUserCannotBeDeletedAndIDsAreNotReused() async throws {
        let site = try await ExportSite.withGateway()
        try await site.apply { try $0.createUser(SMBUserCreateReq(name: "ann", password: "x")) }
        try await site.add(ExportSite.share("/a") { $0.users = ["ANN"] })
        #expect(await site.refusal { try $0.deleteUser("ann") }.contains("export a"))
        try await site.apply { try $0.deleteExport("a") }
        try await site.apply { try $0.deleteUser("ann") }
        try await site.apply { try $0.createUser(SMBUserCreateReq(name: "bob", password: "x")) }
        #expect(try site.records.user("bob").uid == 200_002)
    }

    /// RFC 1320, A.5.
    @Test(arguments: [
        ("", "31d6cfe0d16ae931b73c59d7e0c089c0"), ("abc", "a448017aaf21d8525fc10ae87aa6729d"),
        (
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789",
            "043f8582f241db351ce627e153e7f0e4"
        ),
        (String(repeating: "1234567890", count: 8), "e33b4ddc9c38f2199c3e7b164fcc0536"),
    ])
    func md4MatchesTheRFC(message: String, digest: String) {
        #expect(NTHash.md4(Array(message.utf8)).hexadecimal == digest)
    }
}

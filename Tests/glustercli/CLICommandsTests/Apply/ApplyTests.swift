import CLIClient
import ClusterFormat
import FeatureAPI
import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct ApplyTests {
    private static let file = """
        nodes:
          h1: {devices: [/dev/sdb]}
          h2: {devices: [/dev/sdb], ssh: h2}
          h3: {devices: [/dev/sdb], ssh: h3}
        volumes:
          gv0: {size: 1G, options: {performance.write-behind: disable}}
        """
    private static let routes = [
        "AddPeer", "AddPeer", "DeviceAdd", "DeviceAdd", "DeviceAdd", "VolumeCreate", "VolumeStart",
    ]

    private func built() async throws -> FakeApplyHost {
        let host = FakeApplyHost()
        try await host.apply(Self.file)
        host.sent = []
        return host
    }

    /// Gives directories of gv0 a limit of 4 MiB, half of which is used.
    private func limit(_ paths: [String], on host: FakeApplyHost) {
        host.live.volumes[0].options["features.quota"] = "on"
        for path in paths {
            var usage = DirectoryUsage(path: path, gfid: path)
            usage.size = 2 << 20
            usage.sizeLimit = LimitState(
                limit: 4 << 20, softPercent: nil, preset: 80, used: 2 << 20)
            host.live.quota["gv0", default: []].append(usage)
        }
    }

    @Test func newVolumeIsReplicatedAndClosed() async throws {
        let volume = try await built().live.volumes[0]
        #expect(volume.replicaCount == 3)
        #expect(volume.options == ["auth.allow": "none", "performance.write-behind": "off"])
    }

    @Test(arguments: 1...7) func repeatedRunMakesEachChangeOnce(step: Int) async throws {
        let host = FakeApplyHost()
        host.failures[step] = GD2Error(.internal, "killed")
        let error = await host.failure(of: Self.file)
        #expect(error?.code == .internal)
        try await host.apply(Self.file)
        try await host.apply(Self.file)
        #expect(host.routes == Self.routes)
    }

    @Test func lostResponseDoesNotGrowAVolumeTwice() async throws {
        let host = try await built()
        host.failures[1] = GD2Error(.timedOut, "no response")
        let error = await host.failure(of: "volumes: {gv0: {size: 2G}}")
        #expect(error?.code == .timedOut)
        try await host.apply("volumes: {gv0: {size: 2G}}")
        #expect(host.live.volumes[0].capacity == 2_147_483_648)
    }

    @Test(arguments: [
        "volumes: {gv0: {size: 500M}}", "volumes: {gv0: {size: 1G, replica: 2}}",
        "volumes: {gv1: {size: 1G, options: {performance.write-behind: maybe}}}",
        "volumes: {gv1: {size: 1G, replica: 4}}", "volumes: {gv1: {size: 1G, nodes: [h9]}}",
        "volumes: {gv1: {size: 1G, groups: [missing]}}", "smb-users: [ann]",
        "smb-users: {ann: {password-file: missing}}", "nodes: {h8: {ssh: h8}}", "nodes: [h1, h4]",
        "nodes: [h1, 10.0.0.1]", "volumes: {gv1: {size: 1G, clients: [all]}}",
        "volumes: {gv1: {size: 1G, options: {allow: 10.0.0.9}}}",
    ])
    func oneProblemPreventsAllChanges(section: String) async throws {
        let host = try await built()
        let error = await host.failure(of: "networks: {a: {subnets: [10.0.0.0/24]}}\n" + section)
        #expect(error?.message.hasPrefix("f:2:") == true)
        #expect(host.routes.isEmpty)
    }

    @Test(arguments: [ErrorCode.conflict, .unavailable])
    func refusedDiskPreventsAllChanges(code: ErrorCode) async {
        let host = FakeApplyHost()
        host.refusals["DeviceAdd"] = GD2Error(code, "the disk is not empty")
        let error = await host.failure(of: Self.file)
        #expect(error?.code == code)
        #expect(host.routes.isEmpty)
    }

    @Test func memberWithAnotherNameIsNotAdded() async throws {
        let host = FakeApplyHost()
        host.refusals["AddPeer"] = GD2Error(
            .conflict, "a member", because: .member, fields: ["peer-id": "id-h1"])
        try await host.apply("nodes: [h1.example.net]")
        #expect(host.routes.isEmpty)
    }

    @Test func nodeThatJoinsDuringThePlanIsNotAdded() async throws {
        let host = FakeApplyHost()
        host.joining = "h2"
        host.refusals["AddPeer"] = GD2Error(
            .conflict, "already a member", because: .member, fields: ["peer-id": "id-h2"])
        try await host.apply("nodes: [h1, h2]")
        #expect(host.routes.isEmpty)
    }

    @Test func trashIsNeverEmptied() async throws {
        let host = try await built()
        host.agrees = true
        host.plans["VolumeCreate"] = PendingChange.loss(
            of: "brick/h1:/b", "a brick would be deleted")
        let error = await host.failure(of: "volumes: {gv1: {size: 1G}}")
        #expect(error?.code == .dependency)
        #expect(host.routes.isEmpty)
    }

    @Test(arguments: ["clients: all", "started: false", "snapshots: {s: {every: 1h, keep: 1}}"])
    func lossesAndWiderAccessNeedConfirmation(key: String) async throws {
        let (host, file) = (try await built(), "volumes: {gv0: {size: 1G, \(key)}}")
        host.plans["SnapshotScheduleSet"] = PendingChange.loss(
            of: "snapshot/s", "s would be deleted")
        let error = await host.failure(of: file)
        #expect(error?.message == "declined")
        host.agrees = true
        try await host.apply(file)
        #expect(host.routes.count == 1)
    }

    @Test(arguments: [
        "volumes: {gv1: {size: 1G, replica: 2}}", "volumes: {deleted: {size: 1G}}",
        "networks: {a: {subnets: [10.0.0.0/24], tls: off}}",
        "exports: {e: {volume: gv0, gateway: g, smb: true, clients: [10.0.0.9]}}",
        "exports: {e: {volume: gv0, gateway: g, smb: true, clients: all, read-only: true}}",
        "volumes: {gv0: {size: 1G, quota: {/: {size: 1M}}}}",
    ])
    func effectsThatNoDryRunMarksNeedConfirmation(file: String) async throws {
        let host = try await built()
        host.former.inTrash = ["deleted"]
        host.live.networks = [
            NetworkInfo(
                name: "a", subnets: ["10.0.0.0/24"], clients: [], tls: "required", peers: [])
        ]
        host.live.gateways = [
            GatewayInfo(name: "g", address: "10.0.0.50/24", nodes: [], exports: [])
        ]
        host.live.exports = [
            ExportInfo(
                name: "e", gateway: "g", address: "10.0.0.50", volume: "gv0", path: "/", nfs: false,
                smb: true, options: ExportOptions())
        ]
        limit(["/"], on: host)
        let error = await host.failure(of: file)
        #expect(error?.message == "declined")
        #expect(host.routes.isEmpty)
    }

    @Test func optionOfAFeatureNamesItsKey() async throws {
        let host = try await built()
        let file = "volumes: {gv0: {size: 1G, options: {features.quota: on}}}"
        let error = await host.failure(of: file)
        #expect(error?.message.contains("key quota") == true)
    }

    @Test func startWithAFailedBrickIsAnError() async {
        let host = FakeApplyHost()
        host.failures[7] = GD2Error(.timedOut, "a brick failed to start")
        let error = await host.failure(of: Self.file)
        #expect(error?.code == .timedOut)
    }

    @Test func cancelledJobIsNotRepeated() async throws {
        let host = try await built()
        host.failures[1] = GD2Error(.conflict, "cancelled", fields: ["job": "1"])
        let error = await host.failure(of: "volumes: {gv1: {size: 1G}}")
        #expect(error?.code == .conflict)
        #expect(host.routes == ["VolumeCreate"])
    }

    @Test func changeWithoutEffectIsAnError() async throws {
        let host = try await built()
        host.ignoresChanges = true
        let error = await host.failure(of: "repair: {after: 1h}")
        #expect(error?.code == .conflict)
        #expect(host.routes == ["RepairEnable"])
    }

    @Test(arguments: [
        "volumes: {newer: {size: 1G}}", "options: {cluster.enable-shared-storage: disable}",
    ])
    func volumeIsNeverHiddenOrDeleted(file: String) async throws {
        let host = try await built()
        host.agrees = true
        host.former.detached = ["newer"]
        host.plans["SetClusterOptions"] = PendingChange(.delete, "volume/v", "v would be deleted")
        let error = await host.failure(of: file)
        #expect(error?.code == .dependency)
        #expect(host.routes.isEmpty)
    }

    @Test func dumpOmitsClaimsAndTheirSizes() async throws {
        let host = try await built()
        for name in ["claim", "clone"] {
            var volume = host.live.volumes[0]
            volume.name = name
            volume.metadata = ["claim.volume": "claim"]
            host.live.volumes.append(volume)
        }
        host.live.volumes[0].metadata = ["claim.pool": "gv0"]
        limit(["/", "/claims/a.1/data"], on: host)
        let file = ClusterDescription(host.live).file
        #expect(file.volumes.map(\.name) == ["gv0", "clone"])
        #expect(file.volumes[0].quota.map(\.path) == ["/"])
        let plan = try await host.session(file.yaml).plan()
        #expect(plan.unlisted.isEmpty)
    }

    @Test func lossOfADeferredStepNeedsConfirmation() async throws {
        let host = try await built()
        host.live.volumes[0].state = .created
        host.plans["SnapshotScheduleSet"] = PendingChange.loss(
            of: "snapshot/s", "s would be deleted")
        let file = "volumes: {gv0: {size: 1G, snapshots: {s: {every: 1h, keep: 1}}}}"
        let error = await host.failure(of: file)
        #expect(error?.code == .invalid)
        #expect(host.routes == ["VolumeStart"])
    }

    @Test func missingDirectoryBlocksOnlyItsLimit() async throws {
        let host = try await built()
        host.refusals["QuotaLimit"] = GD2Error(.notFound, "no directory")
        let file = "volumes: {gv0: {size: 1G, quota: {/a: {size: 1M}}}}\nrepair: {after: 1h}"
        let error = await host.failure(of: file)
        #expect(error?.code == .notFound)
        #expect(host.routes == ["QuotaEnable", "RepairEnable"])
    }

    @Test func absentKeysAndObjectsStay() async throws {
        let host = try await built()
        host.live.volumes[0].state = .stopped
        host.live.volumes[0].options["auth.allow"] = "10.0.0.9"
        host.live.users = [UserInfo(name: "ann", role: .admin, volumes: nil, tokens: [])]
        let plan = try await host.session(Self.file).plan()
        #expect(plan.isEmpty)
        #expect(plan.unlisted == ["user/ann"])
    }

    @Test func dumpHasNoSecretsAndChangesNothing() async throws {
        let host = try await built()
        host.live.volumes[0].options["user.password"] = "hunter2"
        host.live.volumes[0].options["auth.allow"] = "10.0.*,*.example.net"
        host.live.webhooks = ["https://chat.example.net/hunter2", "https://a.example.net/"]
        host.live.snapshots = [SnapSchedule(volume: "gv0", name: "s", every: "1d", keep: 2)]
        host.live.smbUsers = [SMBUserInfo(name: "ann", uid: 200_001, gid: 200_000)]
        host.live.email = EmailInfo(
            server: "smtp://mail.example.net:587", from: "a@example.net", to: ["b@example.net"],
            tls: true, delaySeconds: 90)
        host.live.email?.user = "ann"
        let dump = ClusterDescription(host.live)
        #expect(!dump.file.yaml.contains("hunter2"))
        #expect(dump.notes.count == 2)
        let plan = try await host.session(dump.file.yaml).plan()
        #expect(plan.isEmpty)
        #expect(plan.unlisted == ["webhook/https://chat.example.net"])
    }
}

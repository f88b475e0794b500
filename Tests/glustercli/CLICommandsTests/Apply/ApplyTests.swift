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
        try await host.apply("volumes: {gv0: {size: 2G}}")
        #expect(host.live.volumes[0].capacity == 2_147_483_648)
    }

    @Test(arguments: [
        "volumes: {gv0: {size: 500M}}", "volumes: {gv0: {size: 1G, replica: 2}}",
        "volumes: {gv1: {size: 1G, options: {performance.write-behind: maybe}}}",
        "volumes: {gv1: {size: 1G, replica: 4}}", "volumes: {gv1: {size: 1G, nodes: [h9]}}",
        "volumes: {gv1: {size: 1G, groups: [missing]}}", "smb-users: [ann]",
        "smb-users: {ann: {password-file: missing}}", "nodes: {h8: {ssh: h8}}", "nodes: [h1, h4]",
        "nodes: [h1, 10.0.0.1]",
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

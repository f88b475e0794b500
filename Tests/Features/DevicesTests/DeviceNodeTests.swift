import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct DeviceNodeTests {
    /// A fake node. Each program returns its entry in `answers`, or succeeds with no output.
    private final class Node: QuietNode {
        let answers: [String: ClientRun]
        let ran = Mutex<[String]>([])

        init(_ answers: [String: (Int, String)] = [:]) {
            self.answers = answers.mapValues { ClientRun(status: $0.0, output: $0.1) }
        }

        func runOutside(
            _ program: String, _ arguments: [String], within deadline: Duration
        ) async throws(GD2Error)
            -> ClientRun
        {
            let name = String(program.split(separator: "/").last ?? "")
            ran.withLock { $0.append(([name] + arguments).joined(separator: " ")) }
            return answers[name] ?? ClientRun(status: 0, output: "")
        }

        func didRun(_ start: String) -> Bool {
            ran.withLock { $0.contains { $0.hasPrefix(start) } }
        }
    }

    private static let disk = [
        "lsblk": (0, "1073741824\n"),
        "lvs": (0, #"{"report":[{"lv":[{"vg_name":"g","lv_name":"pool","lv_size":"1000"}]}]}"#),
    ]

    private static func brick(_ number: UInt64, _ bytes: UInt64, on device: String = "/d1") throws
        -> Brick
    {
        var brick = Brick(
            id: BrickID(high: 1, low: number), peer: DeviceSite.id(1),
            path: try BrickPath(validating: "\(device)/brick-\(number)"), index: 0)
        brick.space = BrickSpace(device: device, provisioner: "btrfs", bytes: bytes)
        return brick
    }

    @Test(arguments: [
        ("wipefs", 0, "gpt\nPMBR\ngpt\n", "PMBR, gpt"), ("cmp", 1, "differ", "unrecognized data"),
    ])
    func aDiskWithDataIsFormattedOnlyAfterConfirmation(
        program: String, status: Int, output: String, arguments: String
    ) async throws {
        let node = Node(Self.disk.merging([program: (status, output)]) { $1 })
        var setup = DeviceSetup(path: "/dev/sdb", others: [])
        let error = await #expect(throws: GD2Error.self) { try await setup.run(on: node) }
        #expect(error?.message.contains(arguments) == true)
        (setup.mayWipe, setup.isPlan) = (true, true)
        _ = try await setup.run(on: node)
        #expect(!node.didRun("wipefs --all") && !node.didRun("vgcreate"))
        setup.isPlan = false
        #expect(try await setup.run(on: node).device.bytes == 1_000)
        #expect(node.didRun("wipefs --all /dev/sdb"))
    }

    @Test(arguments: [false, true]) func anUnreadableDiskIsNeverWiped(mayWipe: Bool) async {
        let node = Node(Self.disk.merging(["cmp": (2, "Input/output error")]) { $1 })
        let setup = DeviceSetup(path: "/dev/sdb", mayWipe: mayWipe, others: [])
        let error = await #expect(throws: GD2Error.self) { try await setup.run(on: node) }
        #expect(error?.code == .unavailable && !node.didRun("wipefs --all"))
    }

    @Test func aDiskAddedUnderAnotherNameIsNeverWiped() async throws {
        let group = "gd2-00000000-1"
        let node = Node(
            Self.disk.merging(["pvs": (0, "  \(group)\n"), "wipefs": (0, "LVM2_member")]) { $1 })
        let other = Device(peer: node.peer, path: "/dev/sdb", kind: .lvm, bytes: 1, group: group)
        let setup = DeviceSetup(path: "/dev/disk/by-id/x", mayWipe: true, others: [other])
        let error = await #expect(throws: GD2Error.self) { try await setup.run(on: node) }
        #expect(
            error?.message == "the disk has already been added as /dev/sdb"
                && !node.didRun("wipefs --all"))
    }

    @Test func noBrickIsCreatedOnAnUnmountedDisk() async throws {
        try await TemporaryFolder.with { directory in
            let node = Node()
            let error = await #expect(throws: GD2Error.self) {
                try await DeviceStorage().make(Self.brick(1, gib, on: directory), nil, on: node)
            }
            #expect(
                error?.message.contains("check that the disk is mounted") == true
                    && !node.didRun(""))
        }
    }

    @Test func twoChangesCannotReserveTheSameSpace() async throws {
        let storage = DeviceStorage()
        let known = [BrickID(high: 9, low: 9): 3 * gib]
        for _ in 1...2 { try storage.admit(Self.brick(1, 4 * gib), beside: known, limit: 10 * gib) }
        #expect(throws: GD2Error.self) {
            try storage.admit(Self.brick(2, 4 * gib), beside: known, limit: 10 * gib)
        }
        try await storage.remove(Self.brick(1, 4 * gib), on: Node())
        try storage.admit(Self.brick(2, 4 * gib), beside: known, limit: 10 * gib)
    }

    @Test func usageIsTheHigherOfDataAndMetadata() {
        var pool = LogicalVolume(group: "g", name: "pool", bytes: 1_000)
        #expect(DeviceUsage(pool).isInactive == true)
        (pool.dataPercent, pool.metadataPercent) = (25, 90.5)
        #expect(DeviceUsage(pool) == DeviceUsage(free: 750, percent: 90))
        pool.health = "partial"
        #expect(DeviceUsage(pool).problem?.contains("partial") == true)
    }

    @Test func aDiskWhoseGroupIsUnknownIsNeverWiped() async {
        let node = Node(Self.disk.merging(["pvs": (5, ""), "wipefs": (0, "LVM2_member")]) { $1 })
        let setup = DeviceSetup(path: "/dev/sdb", mayWipe: true, others: [])
        await #expect(throws: GD2Error.self) { try await setup.run(on: node) }
        #expect(!node.didRun("wipefs --all"))
    }

    @Test func doctorReportsAnLVMFailure() async throws {
        let site = try await DeviceSite(nodes: 3)
        try await site.create("v", gib)
        let device = Device(peer: DeviceSite.id(1), path: "/d1", kind: .lvm, bytes: 1, group: "g")
        let usages = await DeviceHandlers.usage(of: [device], Node(["lvs": (5, "")]))
        site.state.withLock { $0.usages[device.key] = usages[device.key] }
        #expect(try await DeviceHealth.examine(site).first?.why.contains("lvs exited") == true)
    }

    @Test func eachWholeDiskInADirectoryIsListedOnce() {
        let listing =
            "8:0 disk /dev/d/ata-1\n8:1 part /dev/d/ata-1-part1\n"
            + "8:0 disk /dev/d/wwn-1\n8:16 disk /dev/d/x\n"
        #expect(DeviceHandlers.disks(in: listing) == ["/dev/d/ata-1", "/dev/d/x"])
    }
}

import Feature
import GD2Error
import Glibc
import NodeTesting
import Synchronization
import Testing

@testable import Disks

@Suite struct DriverTests {
    /// A fake node on which every program returns the same result, after any `earlier` ones.
    private final class Node: QuietNode {
        let result: ClientRun
        let earlier = Mutex<[ClientRun]>([])
        let commands = Mutex<[[String]]>([])

        init(_ output: String, status: Int = 0, errors: String = "") {
            result = ClientRun(status: status, output: output, errors: errors)
        }

        func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
            async throws(GD2Error) -> ClientRun
        {
            commands.withLock { $0.append([program] + arguments) }
            return earlier.withLock { $0.popLast() } ?? result
        }
    }

    private static func report(percent: String) -> String {
        """
        {"report": [{"lv": [{"vg_name":"vg", "lv_name":"a", "lv_size":"1024", "segtype":"thin",
        "pool_lv":"pool", "lv_kernel_major":"254", "lv_kernel_minor":"4",
        "data_percent":"\(percent)", "metadata_percent":""}]}]}
        """
    }

    @Test func onlyOneGroupIsQueried() async throws {
        let node = Node(Self.report(percent: "3.18"), errors: "WARNING: VG other is missing PV")
        let volume = try #require(try await VolumeGroup("vg", on: node).volumes()["a"])
        #expect(volume.device == DeviceNumber(major: 254, minor: 4))
        #expect(volume.usedPercent == 3.18 && volume.pool == "pool")
        #expect(node.commands.withLock { $0.last?.last } == "vg_name=vg")
    }

    @Test(arguments: [("umount: /b: target is busy.", 2), ("umount: /b: not mounted.", 1)])
    func onlyABusyUnmountIsRepeated(errors: String, runs: Int) async {
        let node = Node("")
        node.earlier.withLock { $0 = [ClientRun(status: 32, output: "", errors: errors)] }
        let isUnmounted = (try? await node.unmount("/b")) != nil
        #expect(isUnmounted == (runs == 2))
        #expect(node.commands.withLock { $0.count } == runs)
    }

    @Test func anUnreadableReportIsAnError() {
        let reports = ["95,84", "nan", "101"].map(Self.report)
        for text in reports + ["", "{}", #"{"report": [{"lv": [{}]}]}"#] {
            #expect(throws: GD2Error.self) { try LogicalVolume.all(in: text) }
        }
    }

    @Test(arguments: [("vg-b1\n", "vg"), ("gd2--1--2-brick--3", "gd2-1-2"), ("vg---b", "vg-")])
    func theGroupIsPartOfTheMapperName(name: String, group: String) {
        #expect(DeviceNumber.group(inMapperName: name) == group)
    }

    @Test(arguments: [2, 4, 8])
    func aDiskThatCannotBeProbedIsNotFormatted(status: Int) async {
        let node = Node("", status: status, errors: "Input/output error")
        await #expect(throws: GD2Error.self) { try await XFS(on: node).formatIfBlank("/nowhere") }
        #expect(node.commands.withLock { $0.count } == 1)
    }

    /// A node on which `btrfs` fails, optionally because another process has deleted its target.
    private struct FailingBtrfs: QuietNode {
        var deletes: Bool

        func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
            async throws(GD2Error) -> ClientRun
        {
            if deletes, arguments.first == "subvolume" { rmdir(arguments[2]) }
            return ClientRun(status: 1, output: "", errors: "ERROR: Could not statfs")
        }
    }

    @Test func aSubvolumeThatVanishesCountsAsRemoved() async throws {
        let path = "/tmp/gd2-subvolume-\(UInt64.random(in: 0...(.max)))"
        try #require(mkdir(path, 0o700) == 0)
        defer { rmdir(path) }
        await #expect(throws: GD2Error.self) {
            try await Btrfs(on: FailingBtrfs(deletes: false)).remove(path, from: "/tmp")
        }
        try await Btrfs(on: FailingBtrfs(deletes: true)).remove(path, from: "/tmp")
    }

    @Test func onlyASubvolumeHasALimitedUsage() {
        #expect(Btrfs.limitedUsage(ofSubvolumeAt: "/proc") == nil)
        #expect(Btrfs.uuidText(UInt8(8)..<24) == "08090a0b-0c0d-0e0f-1011-121314151617")
    }

    @Test func aFailedLookupIsNotAMissingFile() throws {
        #expect(try !pathExists("/nowhere"))
        #expect(throws: GD2Error.self) { try pathExists(String(repeating: "x", count: 5_000)) }
    }
}

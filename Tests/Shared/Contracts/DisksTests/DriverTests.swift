import Feature
import GD2Error
import NodeTesting
import Synchronization
import Testing

@testable import Disks

@Suite struct DriverTests {
    /// A fake node on which every program returns the same result.
    private final class Node: QuietNode {
        let result: ClientRun
        let commands = Mutex<[[String]]>([])

        init(_ output: String, status: Int = 0, errors: String = "") {
            result = ClientRun(status: status, output: output, errors: errors)
        }

        func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
            async throws(GD2Error) -> ClientRun
        {
            commands.withLock { $0.append([program] + arguments) }
            return result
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

    @Test func aFailedLookupIsNotAMissingFile() throws {
        #expect(try !pathExists("/nowhere"))
        #expect(throws: GD2Error.self) { try pathExists(String(repeating: "x", count: 5_000)) }
    }
}

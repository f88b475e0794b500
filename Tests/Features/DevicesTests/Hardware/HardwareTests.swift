import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct HardwareTests {
    @Test func aScanFindsARenamedDeviceByItsVolumeGroup() async throws {
        let node = HardwareNode()
        node.attach(
            """
            {"name":"/dev/sda","type":"disk","size":9000000000,"model":null,
             "children":[{"name":"/dev/sda1","type":"part","mountpoint":"/"}]},
            {"name":"/dev/sdb","type":"disk","size":9000000000,"ro":false},
            {"name":"/dev/sdc","type":"disk","size":9000000000,"fstype":"LVM2_member"},
            {"name":"/dev/sdd","type":"disk","size":1}, {"name":"/dev/sr0","type":"rom"}
            """)
        node.reply("/sbin/pvs", " g")
        node.reply("/usr/bin/find", "/dev/disk/by-id/new")
        let device = Device(peer: node.peer, path: "/dev/sdb", kind: .lvm, bytes: 1, group: "g")
        let scan = DiskScan(devices: [device], smart: [], node: node)
        let lines = try await scan.run().map { "\($0.path) \($0.reason ?? "free")" }
        let expected = [
            "/dev/sda mounted at /", "/dev/sdc added as device /dev/sdb", "/dev/sdd too small",
            "/dev/disk/by-id/new free",
        ]
        #expect(lines == expected)
        node.reply("/usr/bin/cmp", "Input/output error", status: 2)
        let free = try await scan.run().filter(\.free)
        #expect(free.isEmpty)
    }

    /// The first two statuses come from smartctl 7.3, which replayed a trace of ATA commands.
    @Test(arguments: [
        (4, #""passed":true"#, "passed"), (12, #""passed":false"#, "check failed"),
        (16, #""passed":true"#, "check failed"), (224, #""passed":true"#, "passed"),
        (8, #""passed":false,"scsi":{"asc":93,"ascq":0,"ie_string":"THRESHOLD"}"#, "THRESHOLD"),
        (8, #""passed":false,"scsi":{"asc":11,"ascq":1}"#, "passed"),
        (8, #""passed":false,"nvme":{"value":6}"#, "reliability"),
        (8, #""passed":false,"nvme":{"value":2}"#, "passed"),
        (0, "", "unknown"), (2, "", "unknown"), (4, "", "unknown"), (124, "{", "unknown"),
    ])
    func smartctlIsParsed(status: Int, fields: String, expected: String) {
        let run = ClientRun(status: status, output: #"{"smart_status":{\#(fields)}}"#)
        let found = SmartResult.parse(run, disk: "d").map { $0.prediction ?? "passed" } ?? "unknown"
        #expect(found.contains(expected))
    }

    @Test func aPredictionLastsWhileTheDiskSleepsAndEndsWithTheDisk() async throws {
        try await TemporaryFolder.with { directory in
            let node = HardwareNode(state: directory)
            var counts: [Int] = []
            for (name, serial, status) in [("sda", "A", 8), ("sdb", "A", 2), ("sdb", "B", 2)] {
                node.attach(#"{"name":"/dev/\#(name)","type":"disk","serial":"\#(serial)"}"#)
                node.reply(SmartResult.program, "{}", status: status)
                let monitor = DiskMonitor(probes: .system)
                try await monitor.readSmart(isInstalled: true, on: node)
                counts.append(monitor.samples(on: node).filter { $0.value == 1 }.count)
            }
            #expect(counts == [1, 1, 0])
        }
    }
}

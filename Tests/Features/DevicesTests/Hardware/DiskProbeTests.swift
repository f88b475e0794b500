import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct DiskProbeTests {
    private final class FakeDisk: Sendable {
        struct State {
            var seconds = 0
            var writes: UInt64 = 0
            var probes = 0
            /// Nil blocks the probe.
            var result: DiskState? = .working
        }

        let state = Mutex(State())

        func makeProbes() -> DiskProbes {
            var clock = ServiceClock(
                now: { .seconds(self.state.withLock { $0.seconds }) }, unixMs: { 0 },
                sleep: { _ in })
            clock.after = { _, fire in
                fire()
                return {}
            }
            return DiskProbes(
                clock: clock, completedWrites: { _ in self.state.withLock { $0.writes } },
                start: { _, finish in
                    self.state.withLock { $0.probes += 1 }
                    if let result = self.state.withLock({ $0.result }) { finish(result) }
                })
        }

        func advance(_ seconds: Int, to result: DiskState?, writes: UInt64 = 0) {
            state.withLock {
                $0.seconds += seconds
                $0.writes += writes
                $0.result = result
            }
        }
    }

    private let disk = FakeDisk()
    private let mounts = DiskMounts(
        DiskMount.all(
            in: """
                1 0 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
                2 1 8:1 /usr /usr ro,relatime - ext4 /dev/sda1 rw
                3 1 8:16 / /d rw - xfs /dev/sdb ro
                """))

    @Test func neitherAFullDiskNorTheSandboxIsAFailure() {
        for error in [ENOSPC, EDQUOT, EMFILE, ENOENT, EROFS] {
            #expect(DiskState(error: error, on: mounts.containing("/usr/b")).problem == nil)
        }
        for error in [EIO, EROFS] {
            #expect(DiskState(error: error, on: mounts.containing("/d/b")).problem != nil)
        }
        #expect(mounts.containing("/data")?.point == "/")
    }

    @Test func aSlowDiskHangsOnlyWhenNoWriteCompletes() async {
        let (probes, target) = (disk.makeProbes(), ProbeTarget(directory: "/d"))
        #expect(await probes.state(of: target) == .working)
        for _ in 1...5 {
            disk.advance(15, to: nil, writes: 1)
            #expect(await probes.state(of: target) == .working)
        }
        disk.advance(30, to: .working)
        #expect(await probes.state(of: target) == .hung)
        let count = disk.state.withLock { $0.probes }
        #expect(count == 2)
        let newDisk = ProbeTarget(directory: "/d", mount: mounts.containing("/d"))
        #expect(await probes.state(of: newDisk) == .working)
    }

    @Test func anEarlierWriteDoesNotConfirmADisk() async {
        let (probes, target) = (disk.makeProbes(), ProbeTarget(directory: "/d"))
        #expect(await probes.confirmedState(of: target) == .working)
        disk.advance(15, to: nil)
        #expect(await probes.confirmedState(of: target) == .hung)
    }

    @Test func aNewDiskEndsThePredictionOfTheOldOne() async throws {
        let volume = try await DeviceSite(nodes: 3).create("v", gib)
        try await TemporaryFolder.with { directory in
            let node = HardwareNode(state: directory, volumes: [volume])
            let monitor = DiskMonitor(probes: disk.makeProbes())
            node.attach(#"{"name":"/dev/sdb","type":"disk","serial":"A"}"#)
            node.reply(SmartResult.program, "{}", status: 8)
            try await monitor.readSmart(isInstalled: true, on: node)
            node.attach(#"{"name":"/dev/sdb","type":"disk"}"#)
            try await monitor.check(on: node)
            let memory = monitor.memory(on: node)
            #expect(memory.smart.isEmpty)
            // The mount point is saved even without a serial number.
            #expect(memory.places.count == 1)
        }
    }

    @Test func aDeadDiskKeepsItsSerialNumberAfterARestartAndARename() async throws {
        var volume = try await DeviceSite(nodes: 3).create("v", gib)
        for index in volume.topology.bricks.indices { volume.topology.bricks[index].space = nil }
        let number = try #require(DiskMounts().containing("/d1")).number
        try await TemporaryFolder.with { [volume] directory in
            let node = HardwareNode(state: directory, volumes: [volume])
            node.attach(#"{"name":"/dev/sdb","maj:min":"\#(number)","model":"M ","serial":"A"}"#)
            try await DiskMonitor(probes: disk.makeProbes()).check(on: node)
            node.attach(#"{"name":"/dev/sdb","maj:min":"\#(number)","serial":"B"}"#)
            disk.advance(15, to: .failed("I/O error"))
            let monitor = DiskMonitor(probes: disk.makeProbes())
            for _ in 1...2 { try await monitor.check(on: node) }
            let events = node.events.withLock { $0 }
            #expect(events.map { $0.data["disk"] } == ["M, serial A"])
            let found = DiskHealth.findings(
                in: await monitor.report(on: node), of: "n1", [volume], under: volume)
            #expect(found.map(\.code) == ["DISK_FAILED"])
            #expect(found.first?.why.contains("serial A") == true)
            // These bricks are on the root file system.
            #expect(found.first?.command == "glustercli peer replace n1 n1 --code CODE")
        }
    }

    @Test func anotherDevicesDiskIsNotUsed() async throws {
        try await TemporaryFolder.with { directory in
            for owner in ["", directory, "/other"] {
                try DurableFile.replace(directory + "/.gd2-device", with: Array(owner.utf8))
                let state = ProbeTarget(directory: directory, isDevice: true).write()
                let problem = await DirectoryFacts.problem(of: directory)
                #expect((state == .working) == (owner != "/other"))
                #expect(problem == state.problem)
            }
        }
    }

    @Test(arguments: ["", "out_of_data"])
    func aFailedWriteFailsAnLVMDeviceUnlessItIsFull(health: String) async {
        let node = HardwareNode()
        let pool = #""vg_name":"g","lv_name":"pool","lv_size":"1","lv_health_status":"\#(health)""#
        node.reply("/sbin/lvs", #"{"report":[{"lv":[{\#(pool)}]}]}"#)
        let device = Device(peer: node.peer, path: "/dev/sdb", kind: .lvm, bytes: 1, group: "g")
        let usage = await DeviceHandlers.usage(of: device, .failed("I/O error"), node)
        #expect((usage.problem != nil) == health.isEmpty)
    }
}

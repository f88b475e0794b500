import FeatureAPI
import GD2Client
import Testing

@testable import FeatureCommands

@Suite struct DeviceTextTests {
    @Test func showsUnknownValuesAndTheirCause() {
        var device = DeviceInfo(
            device: "/dev/sdb", provisioner: "lvm", state: "enabled", peerID: "1", peerName: "h1")
        (device.totalSize, device.freeSize, device.problem) = (2 << 30, 1 << 30, "no\nanswer")
        let lines = DeviceText.table([device]).split(separator: "\n")
        #expect(
            lines[1].split(separator: " ").joined(separator: " ")
                == "h1 /dev/sdb lvm enabled 2.0 GiB 1.0 GiB ? 0 -")
        #expect(lines.count == 3 && lines[2].hasPrefix("h1:/dev/sdb: no"))
    }

    @Test func theDevicePathIsPartOfTheRoute() throws {
        #expect(
            try DeviceCommand.list("h1", "/dev//disk/pci-0:1?/").path
                == "/v1/devices/h1/dev/disk/pci-0%3A1%3F")
    }
}

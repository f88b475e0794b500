import Feature
import FoundationEssentials
import GD2Error

/// A disk's assessment of its own health.
struct SmartResult: Hashable, Sendable, Codable {
    static let program = "/usr/sbin/smartctl"

    /// See ``name(of:)``.
    var disk: String
    /// Why the disk expects to fail, or nil if it passed.
    var prediction: String?

    /// Includes the path only if the disk has no serial number, because paths change.
    static func name(of disk: BlockDevice) -> String {
        BlockDevice.unpadded(disk.serial) == nil ? disk.name : disk.identity ?? disk.name
    }

    /// Returns nil if the disk is asleep, does not support SMART or did not respond.
    static func read(_ disk: BlockDevice, on node: any NodeTools) async -> SmartResult? {
        var arguments = ["--json", "--health", "--nocheck=standby"]
        // Detecting the type can spin up the disk (smartctl(8), --nocheck).
        if disk.transport == "sata" { arguments.append("--device=sat") }
        let run = try? await node.runOutside(
            program, arguments + [disk.name], within: DiskLimits.toolDeadline)
        return run.flatMap { parse($0, disk: name(of: disk)) }
    }

    /// Follows "EXIT STATUS" in smartctl(8). Bits 0 and 1 mean that the disk was not queried, and
    /// bits 3 and 4 that it is failing. The other bits are about single commands and past errors.
    static func parse(_ run: ClientRun, disk: String) -> SmartResult? {
        // Without JSON, the status is not smartctl's.
        guard run.status & 0b11 == 0,
            let output = try? JSONDecoder().decode(SmartOutput.self, from: Data(run.output.utf8))
        else { return nil }
        guard output.status?.passed == false || run.status & 0b1_1000 != 0 else {
            return output.status?.passed == true ? SmartResult(disk: disk) : nil
        }
        return SmartResult(disk: disk, prediction: output.prediction)
    }
}

/// The fields that smartmontools writes in ataprint.cpp, scsiprint.cpp and nvmeprint.cpp.
private struct SmartOutput: Decodable {
    enum CodingKeys: String, CodingKey { case status = "smart_status" }

    struct Status: Decodable {
        var passed: Bool?
        var nvme: NVMe?
        var scsi: SCSI?
    }

    struct NVMe: Decodable { var value: Int }

    struct SCSI: Decodable {
        enum CodingKeys: String, CodingKey {
            case asc, ascq
            case text = "ie_string"
        }

        var asc: Int?
        var ascq: Int?
        var text: String?
    }

    private static let nvmeTemperature = 0x02
    private static let nvmeWarnings: [(bit: Int, text: String)] = [
        (0x01, "its spare blocks are running out"), (0x04, "its reliability is degraded"),
        (0x08, "it has become read-only"), (0x10, "its power-loss protection has failed"),
    ]

    var status: Status?

    /// Explains a failed check. Nil for a temperature warning, which a new disk would not cure.
    var prediction: String? {
        let bits = status?.nvme?.value ?? 0
        if bits == Self.nvmeTemperature { return nil }
        if let scsi = status?.scsi, scsi.asc == 0x0b, scsi.ascq == 0x01 { return nil }
        let warnings = Self.nvmeWarnings.filter { bits & $0.bit != 0 }.map { $0.text }
        guard warnings.isEmpty else { return warnings.joined(separator: ", ") }
        return status?.scsi?.text ?? "its SMART health check failed"
    }
}

import FoundationEssentials
import GD2Error

/// A logical volume or thin pool, as `lvs` reports it (lvmreport(7)).
public struct LogicalVolume: Hashable, Sendable {
    static let columns =
        "vg_name,lv_name,lv_size,segtype,pool_lv,lv_kernel_major,lv_kernel_minor,data_percent,"
        + "metadata_percent,lv_health_status,lv_when_full,lv_metadata_size,vg_free"

    public var group: String
    public var name: String
    public var bytes: UInt64
    /// The pool of a thin volume; nil for other volumes.
    public var pool: String?
    /// The device and the percentages are nil while the volume is inactive.
    public var device: DeviceNumber?
    public var dataPercent: Double?
    public var metadataPercent: Double?
    /// Empty if the volume is healthy; `partial` if a disk is missing.
    public var health = ""
    public var failsWhenFull = false
    /// The size of a pool's metadata; nil for other volumes.
    public var metadataBytes: UInt64?
    /// The unallocated space of the volume's group.
    public var groupFreeBytes: UInt64?

    public init(group: String, name: String, bytes: UInt64) {
        (self.group, self.name, self.bytes) = (group, name, bytes)
    }

    /// The usage of data or metadata, whichever is higher.
    public var usedPercent: Double? { [dataPercent, metadataPercent].compactMap(\.self).max() }

    static func all(in json: String) throws(GD2Error) -> [LogicalVolume] {
        struct Report: Decodable {
            struct Part: Decodable { var lv: [[String: String]] }
            var report: [Part]
        }
        guard let report = try? JSONDecoder().decode(Report.self, from: Data(json.utf8)) else {
            throw invalid(json)
        }
        return try report.report.flatMap(\.lv).map { row throws(GD2Error) in try Self(row) }
    }

    private init(_ row: [String: String]) throws(GD2Error) {
        guard let group = row["vg_name"], let name = row["lv_name"],
            let bytes = row["lv_size"].flatMap({ UInt64($0) })
        else { throw Self.invalid("\(row)") }
        self.init(group: group, name: name, bytes: bytes)
        if row["segtype"] == "thin" { pool = row["pool_lv"] }
        if let major = UInt32(row["lv_kernel_major"] ?? ""),
            let minor = UInt32(row["lv_kernel_minor"] ?? "")
        {
            device = DeviceNumber(major: major, minor: minor)
        }
        dataPercent = try Self.percent(row["data_percent"])
        metadataPercent = try Self.percent(row["metadata_percent"])
        health = row["lv_health_status"] ?? ""
        failsWhenFull = row["lv_when_full"] == "error"
        metadataBytes = row["lv_metadata_size"].flatMap { UInt64($0) }
        groupFreeBytes = row["vg_free"].flatMap { UInt64($0) }
    }

    private static func percent(_ text: String?) throws(GD2Error) -> Double? {
        guard let text, !text.isEmpty else { return nil }
        guard let value = Double(text), (0...100).contains(value) else { throw invalid(text) }
        return value
    }

    private static func invalid(_ text: String) -> GD2Error {
        GD2Error(.unavailable, "cannot parse the output of lvs: \(text.prefix(200))")
    }
}

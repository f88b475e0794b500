import Feature
import FoundationEssentials
import GD2Error

/// The programs of LVM and mount(8) on this node.
struct DiskPrograms: Sendable {
    let node: any NodeTools

    /// Returns what it wrote.
    @discardableResult
    func run(_ program: String, _ arguments: String...) async throws(GD2Error) -> String {
        try await node.output(of: program, arguments)
    }

    /// All volumes of LVM, thin pools among them.
    func volumes() async throws(GD2Error) -> [LogicalVolume] {
        let text = try await run(
            "/sbin/lvs", "--reportformat", "json", "--units", "b", "--nosuffix",
            "-o", LogicalVolume.columns)
        return try LogicalVolume.all(in: text)
    }
}

/// A volume as `lvs --reportformat json` writes it: each value is text (lvmreport(7)).
struct LogicalVolume: Hashable, Sendable, Codable {
    static let columns =
        "vg_name,lv_name,segtype,pool_lv,lv_kernel_major,lv_kernel_minor,data_percent,"
        + "metadata_percent,lv_size"

    var group: String
    var name: String
    var type: String
    var pool: String
    var major: String
    var minor: String
    /// Of a pool: what is used.
    var dataPercent: String
    var metadataPercent: String
    var bytes: String?

    enum CodingKeys: String, CodingKey {
        case bytes = "lv_size"
        case group = "vg_name"
        case name = "lv_name"
        case type = "segtype"
        case pool = "pool_lv"
        case major = "lv_kernel_major"
        case minor = "lv_kernel_minor"
        case dataPercent = "data_percent"
        case metadataPercent = "metadata_percent"
    }

    private struct Report: Codable {
        struct Part: Codable { var lv: [LogicalVolume] }
        var report: [Part]
    }

    static func all(in json: String) throws(GD2Error) -> [LogicalVolume] {
        do {
            return try JSONDecoder().decode(Report.self, from: Data(json.utf8)).report
                .flatMap(\.lv)
        } catch { throw GD2Error(.unavailable, "the report of lvs cannot be read: \(error)") }
    }

    var use: Double? { [dataPercent, metadataPercent].compactMap { Double($0) }.max() }

    func has(_ device: DeviceNumber) -> Bool {
        UInt32(major) == device.major && UInt32(minor) == device.minor
    }
}

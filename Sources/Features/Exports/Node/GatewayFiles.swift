import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import HostSystem

/// The files through which gd2-brickd and the agents communicate. Agent/host.py and the units have
/// the same paths.
struct GatewayFiles: Sendable {
    static let agent = "/usr/lib/gd2/gateway"
    private static let bytesMax = 16 << 20

    /// Exists only on nodes that have a gateway, or are about to get one.
    let directory: String
    /// Exists while the node is in maintenance.
    let maintenance: String
    var runDirectory = "/run/gluster-gateway"

    init(_ node: any NodeTools) {
        directory = node.directories.state + "/gateways"
        maintenance = node.directories.state + "/maintenance"
    }

    static func run(_ gateway: ExportName) -> String { "/run/gluster-gateway/\(gateway)" }
    static func samba(_ gateway: ExportName) -> String { "/var/lib/gluster-gateway/\(gateway)" }

    var exist: Bool { access(directory, F_OK) == 0 }

    func names() throws(GD2Error) -> [String] {
        guard exist else { return [] }
        guard let names = directoryEntries(directory) else {
            throw GD2Error(.unavailable, "cannot list \(directory)")
        }
        return names.filter { (try? ExportName($0, of: .gateway))?.description == $0 }.sorted()
    }

    /// Returns nil if the file is missing or damaged.
    func bundle(_ name: String) -> GatewayBundle? { decode("\(directory)/\(name)/config.json") }

    func write(_ bundle: GatewayBundle, as name: String) throws {
        try FileManager.default.createDirectory(
            atPath: "\(directory)/\(name)", withIntermediateDirectories: true)
        try DurableFile.replace(
            "\(directory)/\(name)/config.json", with: Array(JSONEncoder().encode(bundle)))
    }

    func report(_ name: String, now: Date = .now) -> GatewayReport {
        let report: GatewayReport? = decode("\(runDirectory)/\(name)/status.json")
        let oldest = Int64(now.timeIntervalSince1970) - ExportLimits.reportAgeSeconds
        if let report, report.unixSeconds >= oldest { return report }
        return GatewayReport(
            .stopped, problem: "the gateway is not running; see journalctl -u \(Self.unit(name))")
    }

    func reports() throws(GD2Error) -> [String: GatewayReport] {
        Dictionary(uniqueKeysWithValues: try names().map { ($0, report($0)) })
    }

    static func unit(_ name: String) -> String { "gluster-gateway@\(name)" }

    private func decode<Value: Decodable>(_ path: String) -> Value? {
        guard let bytes = try? DurableFile.read(path, atMost: Self.bytesMax) else { return nil }
        return try? JSONDecoder().decode(Value.self, from: Data(bytes))
    }
}

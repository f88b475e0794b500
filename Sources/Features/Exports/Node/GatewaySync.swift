import Disks
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Logging

/// Makes the node's gateways match the store.
struct GatewaySync {
    private static let lock = KeyedLock<String>()
    private static let log = Logger(label: "gateways")
    /// How long a node that was prepared keeps polling the store for its first gateway.
    private static let preparedSeconds: TimeInterval = 600

    let node: any NodeTools
    let files: GatewayFiles
    var pauses = GatewayPauses.shared

    static let reconciler = NodeReconciler(
        "gateways", summary: "Keeps the node's NFS and SMB gateways configured and running.",
        schedule: .every(.seconds(15)), deadline: .seconds(120)
    ) { node in
        let files = GatewayFiles(node)
        guard files.exist else { return [] }
        return [ReconcilerRun { try await GatewaySync(node: node, files: files).run() }]
    }

    func run() async throws(GD2Error) {
        try await Self.lock.run(for: files.directory) { () throws(GD2Error) in
            let records = try ExportRecords(await node.settings(Feature.exports.name))
            let (present, wanted) = (try files.names(), records.gateways(on: node.peer))
            let names = Set(present).union(wanted.map(\.name.description)).sorted()
            try await names.tryEach { name in
                let gateway = wanted.first { $0.name.description == name }
                if let bundle = gateway.flatMap({ GatewayBundle($0, in: records, on: node.peer) }) {
                    try await keep(bundle, as: name)
                } else if records.counters.revision > files.bundle(name)?.revision ?? 0 {
                    try await remove(name)
                }
            }
            // This fails unless the directory is empty.
            if !present.isEmpty || !isRecentlyPrepared { rmdir(files.directory) }
        }
    }

    private func keep(_ bundle: GatewayBundle, as name: String) async throws {
        let old = files.bundle(name)
        if try pauses.configure(name, with: bundle, in: files) {
            Self.log.info("gateway configured", metadata: ["gateway": "\(name)"])
        }
        let report = files.report(name)
        if old == nil || report.state == .stopped { try await systemctl("enable", name) }
        if report.state == .active { try await announce(report.term, of: name, bundle) }
    }

    private func remove(_ name: String) async throws {
        try await systemctl("disable", name)
        try FileManager.default.removeItem(atPath: "\(files.directory)/\(name)")
        Self.log.info("gateway removed", metadata: ["gateway": "\(name)"])
    }

    private func announce(_ term: Int, of name: String, _ bundle: GatewayBundle) async throws {
        let (path, text) = ("\(files.directory)/\(name)/announced", "\(bundle.id) \(term)".utf8)
        guard try DurableFile.read(path, atMost: 100) != Array(text) else { return }
        let data = [
            "gateway.name": name, "address": "\(bundle.address)", "peer.id": "\(node.peer)",
        ]
        try await node.emit(FeatureEvent("gateway.active", gluster: nil, data: data))
        try DurableFile.replace(path, with: Array(text))
    }

    private func systemctl(_ verb: String, _ name: String) async throws(GD2Error) {
        _ = try await node.runChecked(
            "/bin/systemctl", [verb, "--now", "--no-reload", "--quiet", GatewayFiles.unit(name)],
            within: .seconds(60))
    }

    private var isRecentlyPrepared: Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: files.directory)
        let changed = attributes?[.modificationDate] as? Date ?? .now
        return Date.now.timeIntervalSince(changed) < Self.preparedSeconds
    }
}

import EventLoops
import Feature
import FeatureModel
import GlusterModel
import HostSystem
import Synchronization

/// Pauses the exports of stopped volumes. A pause is not stored in etcd: each node derives it from
/// its view of the volumes.
final class GatewayPauses: Sendable {
    static let shared = GatewayPauses()

    /// Nil until gd2-brickd has a view. Its lock also orders the writes to the gateways' files.
    private let view = Mutex<VolumeUpdate?>(nil)

    /// Writes the gateway's file if it has changed, and returns whether it has. A restored store is
    /// older than the node's file, whose exports then stay until the next change.
    func configure(_ name: String, with stored: GatewayBundle?, in files: GatewayFiles) throws
        -> Bool
    {
        try view.withLock { latest in
            let (old, hasVolume) = (files.bundle(name), latest?.hasVolume)
            let isCurrent = (stored?.revision ?? -1) >= (old?.revision ?? 0)
            guard var bundle = isCurrent ? stored : old else { return false }
            var stopped = Set((old?.paused ?? []).map(\.volume))
            if let hasVolume {
                stopped = Set(bundle.allExports.map(\.volume)).filter { volume in
                    hasVolume { $0.head.state != .started && $0.allNames.contains(volume) }
                }
            }
            bundle.pause(volumes: stopped)
            guard bundle != old else { return false }
            try files.write(bundle, as: name)
            return true
        }
    }

    func see(_ update: VolumeUpdate, on node: any NodeTools, clock: ServiceClock) async {
        view.withLock { $0 = update }
        let changed = update.new.values.filter { update.old?[$0.id]?.head.state != $0.head.state }
        guard !changed.isEmpty else { return }
        configureAll(GatewayFiles(node))
        let stopping = changed.filter {
            update.old?[$0.id]?.head.state == .started && !$0.bricks(of: node.peer).isEmpty
        }
        guard !stopping.isEmpty, update.hasVolume({ $0.isSharedStorage }) else { return }
        let records = try? ExportRecords(await node.settings(Feature.exports.name))
        if stopping.contains(where: { records?.exports(of: $0).isEmpty != true }) {
            try? await clock.sleep(ExportLimits.pauseLead)
        }
    }

    /// ``GatewaySync`` retries and reports a failure.
    private func configureAll(_ files: GatewayFiles) {
        for name in (try? files.names()) ?? [] {
            _ = attempt("write", "\(files.directory)/\(name)") {
                try configure(name, with: nil, in: files)
            }
        }
    }
}

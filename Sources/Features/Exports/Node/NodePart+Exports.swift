import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import RESTAPI

extension NodePart {
    static let exports = NodePart(
        handlers: GatewayHandlers.all, mounted: GatewayHandlers.mounted,
        reconcilers: [GatewaySync.reconciler], observer: GatewayEvacuation(),
        measureNode: { GatewayFiles($0).metrics },
        ports: { node throws(GD2Error) in try GatewayFiles(node).ports() })
}

/// Moves the addresses away for maintenance, and pauses exports, before gd2-brickd stops bricks.
struct GatewayEvacuation: VolumeObserver {
    var clock = ServiceClock.system

    func see(_ update: VolumeUpdate, on node: any NodeTools) async {
        await evacuate(update, on: node)
        await GatewayPauses.shared.see(update, on: node, clock: clock)
    }

    func run(on node: any NodeTools) async {}

    private func evacuate(_ update: VolumeUpdate, on node: any NodeTools) async {
        let files = GatewayFiles(node)
        guard let isOn = update.peers[node.peer]?.isInMaintenance,
            isOn != (access(files.maintenance, F_OK) == 0)
        else { return }
        guard isOn else {
            _ = logged("unlink", files.maintenance, unlink(files.maintenance))
            return
        }
        attempt("write", files.maintenance) { try DurableFile.replace(files.maintenance, with: []) }
        // The caller cancels this wait after a few seconds.
        while (try? files.reports())?.values.contains(where: { $0.state == .active }) == true {
            guard (try? await clock.sleep(.milliseconds(100))) != nil else { return }
        }
    }
}

extension GatewayFiles {
    /// Empty if the gateways cannot be listed, which `GatewaySync` reports.
    var metrics: [MetricSample] {
        ((try? reports()) ?? [:]).flatMap { name, report in
            let labels = ["gateway": name]
            let states = [
                MetricSample("gd2_gateway_active", report.state == .active, labels),
                MetricSample("gd2_gateway_standby", report.state == .standby, labels),
            ]
            guard report.state != .stopped else { return states }
            return states + [
                MetricSample("gd2_gateway_failed_exports", report.failedExports.count, labels),
                MetricSample("gd2_gateway_takeovers", report.term, labels),
            ]
        }
    }

    func ports() throws(GD2Error) -> [FirewallPort] {
        var ports: [FirewallPort] = []
        for name in try names() {
            let path = "\(directory)/\(name)/config.json"
            if let bundle = bundle(name) {
                ports += bundle.ports(of: name)
            } else if access(path, F_OK) == 0 || errno != ENOENT {
                throw GD2Error(
                    .unavailable, "cannot read the ports of gateway \(name) from \(path)")
            }
        }
        return ports
    }
}

package import Feature
import FeatureAPI
import FeatureModel
package import GlusterModel

/// The events for changes to a volume's sessions, using GD2's event names.
package enum SessionEvents {
    package static func between(_ old: VolumeTask?, _ new: VolumeTask?) -> [FeatureEvent] {
        let (before, now) = (GeoSessions(old).all, GeoSessions(new).all)
        let gone = before.filter { session in !now.contains { $0.volumeID == session.volumeID } }
        return gone.map { event(("deleted", "DELETE"), $0) }
            + now.compactMap { session in
                names(from: before.first { $0.volumeID == session.volumeID }, to: session).map {
                    event($0, session)
                }
            }
    }

    private static func names(from old: GeoSession?, to new: GeoSession) -> (String, String)? {
        guard let old else { return ("created", "CREATE") }
        if old.options != new.options {
            return new.options.count < old.options.count
                ? ("config.reset", "CONFIG_RESET") : ("config.set", "CONFIG_SET")
        }
        guard old.state != new.state else { return nil }
        return switch new.state {
        case .started: old.state == .paused ? ("resumed", "RESUME") : ("started", "START")
        case .paused: ("paused", "PAUSE")
        case .stopped: ("stopped", "STOP")
        case .created: nil
        }
    }

    private static func event(_ names: (String, String), _ session: GeoSession) -> FeatureEvent {
        FeatureEvent(
            "georep.\(names.0)", gluster: "GEOREP_\(names.1)",
            data: [
                "remote.name": session.volume, "remote.id": session.volumeID,
                "remote.host": session.hosts.first ?? "",
            ])
    }
}

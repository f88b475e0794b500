import GlusterModel
import Networks
import StoreMirror

extension ClusterState {
    /// Returns the volume that an active snapshot was taken of.
    func origin(of volume: Volume) -> Volume? {
        volume.head.snapshot.flatMap { volumes[$0.origin] }
    }

    /// Gives an active snapshot the current client lists of its origin. They are not stored with
    /// the snapshot, so that one write changes both.
    func withCurrentAccess(_ volume: Volume) -> Volume {
        guard volume.head.snapshot != nil else { return volume }
        var current = volume
        let source: Volume? = origin(of: volume)
        current.options = volume.accessRules.following(source?.accessRules)
            .applied(to: volume.options)
        if source?.isSharedStorage == true {
            current.options[AccessRules.allowKey] = AccessRules.noClients
        }
        return current
    }

    /// With `server.ssl`, bricks ignore the nodes' passwords. An address list would lock out heals,
    /// gateways and backups unless it included these addresses.
    func nodeAddresses(for volume: Volume) -> [String] {
        guard volume.encryptsAll, volume.options[AccessRules.namesKey] == nil else { return [] }
        let all: [IPAddress] = peers.values.flatMap { $0.interfaces + $0.addresses }
            .compactMap { IPAddress($0) }
        return Set(all.filter(\.isIPv4).map(\.description) + ["127.0.0.1"]).sorted()
    }
}

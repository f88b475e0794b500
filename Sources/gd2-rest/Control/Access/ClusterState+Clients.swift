import GD2Error
import GlusterModel
import Networks
import StoreAPI
import StoreMirror
import VolumeOptions

extension ClusterState {
    /// Returns `options` with the cluster-wide client list, unless they have their own. Shared
    /// storage admits only the nodes in any case.
    func addingDefaultClients(to options: [String: String], of volume: Volume) throws(GD2Error)
        -> [String: String]
    {
        guard options[AccessRules.allowKey] == nil, !volume.isSharedStorage,
            volume.head.snapshot == nil
        else { return options }
        guard !unreadable.contains(where: { $0 == identity?.keys.clusterOptions }) else {
            throw GD2Error(
                .unavailable,
                "cannot determine the clients of volume \(volume.name): the cluster options cannot "
                    + "be read; see glustercli doctor")
        }
        var result = options
        result[AccessRules.allowKey] = ClusterOptions(clusterOptions).defaultClients
        return result
    }

    /// Whether gd2 writes the bricks' list of certificate names. An address list removes it, but a
    /// running brick keeps it (GlusterFS server-handshake.c, `server_setvolume`).
    func hasGeneratedNames(_ rules: AccessRules) -> Bool {
        networks.plaintextSubnets != nil && rules.options[AccessRules.namesKey] == nil
            && (rules.allowsAnyAddress || rules.isClosed)
    }
}

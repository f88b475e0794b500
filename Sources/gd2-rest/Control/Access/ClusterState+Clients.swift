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

    /// Whether a change of `key` removes a list from the bricks' volfiles. A running brick then
    /// uses the list that it started with (GlusterFS server-handshake.c, `server_setvolume`).
    func removesList(_ key: String, from old: AccessRules, to new: AccessRules) -> Bool {
        switch key {
        case AccessRules.rejectKey: return old.options[key] != nil && new.options[key] == nil
        case AccessRules.allowKey, AccessRules.namesKey:
            // With the administrator's CA, nodes that use TLS are admitted by address.
            let mayUseAddresses: Bool =
                new.isClosed && networks.serversEncrypt && new.options[AccessRules.namesKey] == nil
            return hasNames(old) && (!hasNames(new) || mayUseAddresses)
        default: return false
        }
    }

    /// Whether the bricks get a list of certificate names (ServerAccess.swift).
    private func hasNames(_ rules: AccessRules) -> Bool {
        if rules.options[AccessRules.namesKey] != nil { return true }
        let listed: String = rules.options[AccessRules.allowKey] ?? "*"
        return networks.plaintextSubnets != nil && !rules.isOn("server.ssl")
            && (listed == "*" || rules.isClosed)
    }
}

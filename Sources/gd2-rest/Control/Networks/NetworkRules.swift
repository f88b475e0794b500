import GD2Error
import GlusterModel
import Networks

/// The constraints between volumes and networks. They are checked when either one changes.
extension NetworkMap {
    /// Throws if `volume` cannot be served in these networks.
    func check(_ volume: Volume) throws(GD2Error) {
        if let allowed = volume.allowedNetworks { try check(allowed, of: volume) }
        guard serversEncrypt, !volume.encryptsAll else { return }
        guard !volume.usesIPv6, volume.topology.thinArbiter == nil else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) uses IPv6 or a thin arbiter, so it must use TLS for all "
                    + "connections if the node network (\"back\") requires TLS; turn on the "
                    + "volume options client.ssl and server.ssl"
            )
        }
    }

    private func check(_ allowed: [String], of volume: Volume) throws(GD2Error) {
        let option = "option \(Volume.networksKey) of volume \(volume.name)"
        guard !allowed.isEmpty else {
            throw GD2Error(
                .invalid, "\(option) must name at least one network; see glustercli network list")
        }
        if let missing = allowed.first(where: { self[$0] == nil }) {
            throw GD2Error(
                .conflict,
                "\(option) requires network \(missing.prefix(64)) to exist; "
                    + "see glustercli network list, or change the option"
            )
        }
        // GlusterFS cannot match IPv6 prefixes (common-utils.c, `gf_is_ip_in_net`).
        guard !volume.usesIPv6 else {
            throw GD2Error(
                .invalid,
                "\(option) cannot be used because the volume uses IPv6; "
                    + "list the clients in auth.allow instead")
        }
    }

    /// Throws if the cluster cannot switch from these networks to `next`.
    func checkChange(to next: NetworkMap, volumes: some Sequence<Volume>) throws(GD2Error) {
        let volumes = volumes.sorted { $0.name < $1.name }
        for volume in volumes { try next.check(volume) }
        // A running client ignores a change of `ssl-enabled` (GlusterFS client.c, `reconfigure`).
        guard serversEncrypt != next.serversEncrypt,
            let started = volumes.first(where: { $0.head.state == .started })
        else { return }
        throw GD2Error(
            .conflict,
            "cannot turn TLS between nodes on or off while any volume is started; run glustercli "
                + "volume stop \(started.name) first"
        )
    }
}

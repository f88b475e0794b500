import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import VolumeOptions

/// While server quorum is enforced, refuses the changes that glusterd refuses without it (GlusterFS
/// glusterd-server-quorum.c, `glusterd_validate_quorum`, and glusterd-handler.c).
extension ClusterAccess {
    /// Allows changes to the quorum type, because they can end an outage.
    func checkServerQuorum(_ route: RouteDescription, _ call: APICall) async throws {
        let state = reader.current
        let options = ClusterOptions(state.clusterOptions)
        guard options.enforcesServerQuorum, let name = call.volumeName(in: state),
            let volume = state.volume(named: name), options.needsServerQuorum(volume)
        else { return }
        let body = try call.decodedBody(for: route)
        var keys: [String] = (body as? VolOptionResetReq)?.options ?? []
        if let request = body as? VolOptionReq { keys = Array(request.options.keys) }
        if keys.count == 1, keys[0].hasSuffix("server-quorum-type") { return }
        try await requireServerQuorum(to: "change volume \(volume.name)", state)
    }

    /// Does nothing unless a volume needs server quorum.
    func requireServerQuorum(to action: String, _ state: ClusterState) async throws {
        let options = ClusterOptions(state.clusterOptions)
        guard options.enforcesServerQuorum,
            state.volumes.values.contains(where: options.needsServerQuorum)
        else { return }
        func isMet(_ probed: [PeerID: PeerState]) -> Bool {
            options.hasServerQuorum(
                probed.values.map { (isVoter: $0.role == .voter, isReachable: $0.isReachable) })
        }
        if let probed = await local.peers(), isMet(probed) { return }
        guard let probed = await local.peers(certainOf: Set(state.peers.keys)) else {
            throw GD2Error(
                .unavailable,
                "cannot \(action): gd2-store did not report which nodes are reachable; see "
                    + "systemctl status gd2-store")
        }
        guard !isMet(probed) else { return }
        throw GD2Error(
            .conflict,
            "cannot \(action): server quorum is not met; bring back the nodes that are down "
                + "(see glustercli peer status), or lower cluster.server-quorum-ratio",
            because: .quorum)
    }
}

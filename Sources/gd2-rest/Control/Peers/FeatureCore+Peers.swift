import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

extension FeatureCore {
    func isReachable(_ peer: Peer) async throws(GD2Error) -> Bool {
        if peer.id == cluster.mirror.view.identity?.peer { return true }
        guard let state = await cluster.local.peers(certainOf: [peer.id])?[peer.id] else {
            throw GD2Error(
                .unavailable,
                "cannot check whether \(peer.name) is reachable; see systemctl status gd2-store")
        }
        return state.isReachable
    }

    func planJoin(_ request: PeerAddReq, replacing old: Peer?) async throws(GD2Error) -> DryRunInfo
    {
        do {
            guard let old else { return try await peerChanges.planAdd(request) }
            let address = request.addresses?.first ?? ""
            try PeerChanges.checkAddress(address)
            // A node that has just failed still has its lease. gd2-store reports one that stays.
            let lease = try await cluster.keys().alive(old.id)
            _ = try? await cluster.mirror.first(timeout: Limits.leaseEnd) {
                $0.values[lease] == nil
            }
            return try await cluster.local.plan(
                .replacePeer(old.id, address: address, code: request.code ?? ""), .add,
                "peer/\(address)")
        } catch { throw GD2Error(converting: error) }
    }

    /// A replacement needs no server quorum, because it is the way to regain that quorum.
    func join(_ request: PeerAddReq, replacing old: Peer?) async throws(GD2Error) -> PeerID {
        guard let old else {
            do { return try await peerChanges.add(request).id } catch {
                throw GD2Error(converting: error)
            }
        }
        try await cluster.local.calls.replacePeer(
            old.id, address: request.addresses?.first ?? "", code: request.code ?? "")
        guard await peerChanges.seen(old.id, where: { $0.installation != old.installation }) != nil
        else {
            throw GD2Error(
                .unavailable, "timed out waiting for the new machine's record; repeat the command")
        }
        return old.id
    }

    func planReplacement(of peer: Peer, force: Bool) async throws(GD2Error) -> DryRunInfo {
        do { return try await peerChanges.planReplace("\(peer.id)", force: force) } catch {
            throw GD2Error(converting: error)
        }
    }

    func removePeer(_ peer: PeerID, force: Bool) async throws(GD2Error) {
        do { try await peerChanges.remove("\(peer)", force: force) } catch {
            throw GD2Error(converting: error)
        }
    }
}

import GlusterModel
import Networks
import StoreMirror

/// Restarts daemons when a node of their volumes gets another address.
///
/// A new `remote-host` makes a process build a second graph (GlusterFS client.c,
/// `client_check_remote_host`). quotad keeps answering from the first one, so every write under a
/// quota would fail. Other daemons keep dialling the old address.
extension Supervisor {
    func restartDaemons(ofNodesMovedSince old: ClusterState) {
        guard old.peers != cluster.peers else { return }
        let lost = Self.lostAddresses(from: old, to: cluster)
        guard !lost.isEmpty else { return }
        for (role, slot) in slots.live
        where slot.desired.isGlusterFS && slot.desired.task == nil {
            guard case .daemon(_, let volumes) = slot.desired.program else { continue }
            for volume in volumes {
                let addresses: [String] = volume.topology.allBricks.flatMap { lost[$0.peer] ?? [] }
                guard !addresses.isEmpty else { continue }
                workContinuation.yield(.restartMoved(role, volume, addresses))
                break
            }
        }
    }

    /// Waits for gd2-pmap first, whose view of the store may be older.
    func restart(_ role: ProcessRole, of volume: Volume, without addresses: [String]) async {
        for _ in 0..<Limits.newAddressSeconds {
            if let text = await host.volfile(of: volume),
                !addresses.contains(where: { text.contains("remote-host \($0)\n") })
            {
                break
            }
            do { try await host.sleep(for: .seconds(1)) } catch { return }
        }
        restart(role)
    }

    /// The addresses that volfiles used for each node, and that the node no longer has.
    private static func lostAddresses(from old: ClusterState, to new: ClusterState) -> [PeerID:
        [String]]
    {
        old.peers.compactMapValues { (peer: Peer) -> [String]? in
            guard let current = new.peers[peer.id], current != peer else { return nil }
            let back = old.networks.back.flatMap { old.networks.anyAddress(of: peer, in: $0) }
            let used: [String] = [peer.addresses.first, back?.description].compactMap { $0 }
            let lost = used.filter {
                !current.addresses.contains($0) && !current.interfaces.contains($0)
            }
            return lost.isEmpty ? nil : lost
        }
    }
}

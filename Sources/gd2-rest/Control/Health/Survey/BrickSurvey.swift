import Feature
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import Volgen
import VolumeData

/// Collects the state of all bricks, with one call for each node.
struct BrickSurvey: Sendable {
    private struct Key: Hashable {
        var volume: VolumeID
        var index: Int
    }

    let nodes: NodeBricks
    let state: ClusterState
    let timeout: Duration

    /// Returns `volumes` sorted by name. Only the bricks of started volumes are examined.
    func run(on volumes: [Volume]) async -> [SurveyedVolume] {
        let started = volumes.filter { $0.head.state == .started }
        let peers = Set(started.flatMap { $0.topology.allBricks.map(\.peer) })
        let skipped = await outages(of: peers)
        let answers = await nodes.query(
            HealthCalls.bricks, true, on: peers.subtracting(skipped.keys), within: timeout)
        var vitals: [Key: BrickVitals] = [:]
        var (older, failed) = (Set<PeerID>(), Set<PeerID>())
        for (peer, answer) in answers {
            switch answer {
            case .success(let all):
                for one in all { vitals[Key(volume: one.volume, index: one.index)] = one }
            case .failure(let error):
                if error.code == .conflict { older.insert(peer) } else { failed.insert(peer) }
            }
        }
        for one in await self.vitals(of: started, onOlder: older) {
            vitals[Key(volume: one.volume, index: one.index)] = one
        }
        // A node may have failed during the call.
        let away = await skipped.merging(outages(of: failed)) { $1 }
        return volumes.sortedByName().map { volume in
            let bricks = volume.head.state == .started ? volume.topology.allBricks : []
            return SurveyedVolume(
                volume: volume,
                bricks: bricks.map { brick in
                    var found = SurveyedBrick(brick, node: name(of: brick.peer))
                    found.vitals = vitals[Key(volume: volume.id, index: brick.index)]
                    found.isOnOlderNode = older.contains(brick.peer)
                    found.state =
                        away[brick.peer].map { .unreachable($0) }
                        ?? state(of: found, volume, hasAnswer: !failed.contains(brick.peer))
                    return found
                })
        }
    }

    private func name(of peer: PeerID) -> String { state.peers[peer]?.name ?? "\(peer)" }

    private func report(of brick: Brick, _ volume: Volume) -> BrickReport? {
        state.reports[volume.id]?[brick.peer]?.bricks.first { $0.index == brick.index }
    }

    /// Returns a message for each of `peers` that gd2-store's probes cannot reach.
    private func outages(of peers: Set<PeerID>) async -> [PeerID: String] {
        let others = peers.filter { !nodes.isOwn($0) }
        guard !others.isEmpty, let probes = await nodes.local.peers() else { return [:] }
        return others.reduce(into: [:]) { all, peer in
            if probes[peer]?.isReachable == false { all[peer] = "\(name(of: peer)) is unreachable" }
        }
    }

    private func state(of found: SurveyedBrick, _ volume: Volume, hasAnswer: Bool)
        -> SurveyedBrick.State
    {
        if state.peers[found.brick.peer]?.isUnderGlusterd == true {
            return .unknown("\(found.node) is still managed by glusterd")
        }
        let report = report(of: found.brick, volume)
        guard hasAnswer else {
            let last = report?.phase == .online ? "online" : "offline"
            return .unknown(
                "gd2-brickd on \(found.node) is not responding (\(found.brick.path) was last "
                    + "reported as \(last))")
        }
        return found.vitals?.onlineSeconds == nil ? .offline(report?.message ?? "") : .online
    }

    /// During an upgrade, nodes without ``HealthCalls/bricks`` still report their pending heals.
    private func vitals(of volumes: [Volume], onOlder older: Set<PeerID>) async -> [BrickVitals] {
        guard !older.isEmpty else { return [] }
        return await volumes.gather { volume in
            let bricks = volume.topology.allBricks.filter { older.contains($0.peer) }
            let peers = volume.topology.layout.isHealed ? Set(bricks.map(\.peer)) : []
            let counts = await nodes.query(HealCalls.pending, volume.id, on: peers, within: timeout)
            return bricks.map { brick in
                let isOnline = report(of: brick, volume)?.phase == .online
                var vitals = BrickVitals(
                    volume: volume.id, index: brick.index, onlineSeconds: isOnline ? 0 : nil)
                vitals.heal = (try? counts[brick.peer]?.get())?[brick.index].map(HealBacklog.init)
                return vitals
            }
        }
    }
}

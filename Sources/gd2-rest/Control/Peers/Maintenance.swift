import Feature
import Formats
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// Stops all bricks on a node, and keeps them stopped until the node leaves maintenance.
struct Maintenance {
    let peers: PeerChanges
    /// The node, as specified in the request.
    let name: String
    let isEntering: Bool
    /// Skips the safety checks, so files may be unavailable during the maintenance.
    let isForced: Bool

    /// Waits for the bricks to stop or start, and returns the updated peer.
    func change() async throws -> Peer {
        // Without the lock, two nodes could enter at once, each relying on the other's bricks.
        let peer = try await PeerGuard.holding(peers.runner, for: "maintenance") {
            let (peer, _) = try await changeable()
            let plan = try await effects(on: peer)
            let changed = try await peers.setMaintenance(isEntering, of: peer)
            await peers.admissions.core.reportLosses(in: plan, of: nil)
            return changed
        }
        let left = try await waitForBricks(of: peer)
        guard left.isEmpty else {
            throw GD2Error(
                .timedOut,
                "\(peer.name) is \(isEntering ? "in" : "out of") maintenance, but "
                    + (isEntering
                        ? "these bricks may still be running: "
                        : "these bricks are not online yet: ")
                    + left.joined(separator: ", "))
        }
        return peer
    }

    func plan() async throws -> DryRunInfo {
        let (peer, volumes) = try await changeable()
        let bricks = volumes.flatMap { volume in
            volume.allBricks(of: peer.id).map { brick in
                PendingChange(
                    isEntering ? .stop : .start, "volume/\(volume.name)",
                    "brick \(peer.name):\(brick.path) of volume \(volume.name) would be "
                        + (isEntering ? "stopped" : "started"))
            }
        }
        return try await DryRunInfo(changes: bricks).appending(effects(on: peer))
    }

    private func effects(on peer: Peer) async throws -> DryRunInfo {
        guard isEntering else { return DryRunInfo(changes: []) }
        return try await peers.admissions.core.effects(of: .stop, on: peer, force: isForced)
    }

    /// Validates the change. Returns the peer and the started volumes that have bricks on it.
    private func changeable() async throws -> (Peer, [Volume]) {
        let state = try await peers.cluster.fresh()
        let peer = try await peers.local.names.peer(name, in: state)
        guard peer.isInMaintenance != isEntering else {
            throw GD2Error(
                .conflict, "\(peer.name) is \(isEntering ? "already" : "not") in maintenance")
        }
        let volumes = state.volumes.values.sorted { $0.name < $1.name }.filter {
            $0.head.state == .started && !$0.allBricks(of: peer.id).isEmpty
        }
        // Starting a brick overwrites the ID that would reveal a wrong disk.
        guard isEntering || peer.replacedName == nil else {
            throw GD2Error(
                .conflict,
                "cannot start the bricks of \(peer.name): its replacement has not finished; run "
                    + "glustercli peer replace \(peer.name) \(peer.name)")
        }
        guard isEntering else { return (peer, volumes) }
        try await peers.cluster.gates.require(.resetBrick)
        guard !isForced else { return (peer, volumes) }
        try state.requireAllVolumes(to: "stop the bricks of \(peer.name)")
        // A restart checks for this change's lock after it has taken its own.
        let keys = try await peers.cluster.mirror.identity(of: peers.cluster.store).keys
        let restarts = try await peers.cluster.store.records(
            below: keys.lock(RollingRestarts.locks))
        if let volume = volumes.first(where: { restarts["\($0.id)"] != nil }) {
            throw GD2Error(
                .conflict, "a brick of volume \(volume.name) is restarting; try again shortly")
        }
        let found = await problems(of: volumes, peer, state)
        guard found.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot put \(peer.name) into maintenance: " + found.joined(separator: "; "))
        }
        do throws(GD2Error) {
            try await peers.admissions.review(.maintenance(peer.id))
        } catch {
            // The plan reports a feature with a damaged record as not checked.
            guard error.code == .internal else { throw error }
        }
        return (peer, volumes)
    }

    /// The check of a dispersed volume can wait for glfsheal. It comes first, so that the other
    /// results are current when the bricks stop.
    private func problems(of volumes: [Volume], _ peer: Peer, _ state: ClusterState) async
        -> [String]
    {
        let dispersed = volumes.filter {
            if case .disperse = $0.topology.layout { true } else { false }
        }
        let early = await dispersed.gather { await problems(of: $0, peer, state) }
        let checked = Set(dispersed.map(\.id))
        let late = await volumes.gather { volume in
            if checked.contains(volume.id) {
                return await quorumProblems(of: volume, peer, state)
            }
            return await problems(of: volume, peer, state)
        }
        return [await voterProblem(peer)].compactMap(\.self) + Set(early + late).sorted()
    }

    /// The store must stay writable when the node goes down.
    private func voterProblem(_ peer: Peer) async -> String? {
        guard let probed = await peers.local.patient.peers() else {
            return "cannot check whether etcd would keep quorum without this node, "
                + "because gd2-store did not report which etcd voters are online"
        }
        guard probed[peer.id]?.role == .voter else { return nil }
        let voters = probed.values.filter { $0.role == .voter }
        let left = voters.count { voter in
            voter.peer != peer.id && (voter.isReachable || peers.nodes.isOwn(voter.peer))
        }
        let needed = voters.count / 2 + 1
        guard left < needed, voters.count > 1 else { return nil }
        return
            "the configuration store would lose quorum "
            + "(\(left.counted("other etcd voter is", "other etcd voters are")) reachable, "
            + "but quorum requires \(needed))"
    }

    private func problems(of volume: Volume, _ peer: Peer, _ state: ClusterState) async -> [String]
    {
        let short = await quorumProblems(of: volume, peer, state)
        guard short.isEmpty, !volume.bricks(of: peer.id).isEmpty else { return short }
        do {
            try await peers.admissions.review(
                .brickRemoval(BrickRemoval(.stop, of: volume.bricks(of: peer.id), from: volume)))
            return []
        } catch { return [error.message] }
    }

    private func quorumProblems(of volume: Volume, _ peer: Peer, _ state: ClusterState) async
        -> [String]
    {
        let states = await peers.nodes.patient.states(of: volume, state)
        let sets = volume.topology.subvolumes.filter { $0.contains { $0.peer == peer.id } }
        guard !sets.isEmpty else { return [] }
        guard let needed = WriteQuorum(of: volume)?.bricks else {
            return ["the node has the only copy of some files in volume \(volume.name)"]
        }
        return sets.compactMap { set -> String? in
            let left = set.count { brick in
                brick.peer != peer.id && states.isOnline(brick)
                    && state.peers[brick.peer]?.isInMaintenance != true
            }
            guard left < needed else { return nil }
            let bricks = set.map { state.place(of: $0) }.joined(separator: ", ")
            let unknown = set.filter { $0.peer != peer.id && states.live[$0.peer] == nil }
                .map { "; the state of \(state.place(of: $0)) is unknown" }.joined()
            return
                "volume \(volume.name) would lose write quorum (the replica or disperse set "
                + "[\(bricks)] would have \(left.counted("brick")) online, but writes require "
                + "\(needed)\(unknown))"
        }
    }

    // MARK: Waiting

    /// Returns the bricks that have not stopped or started by the timeout.
    private func waitForBricks(of peer: Peer) async throws -> [String] {
        let state = try peers.cluster.current()
        var volumes = state.volumes.values.filter {
            $0.head.state == .started && !$0.allBricks(of: peer.id).isEmpty
        }
        let end = ContinuousClock.now + Limits.maintenanceWait
        while true {
            if await peers.nodes.isAway(peer.id) { return [] }
            let left = await volumes.gather { volume in
                let states = await peers.nodes.states(of: volume, state)
                return volume.allBricks(of: peer.id).filter { brick in
                    !states.confirm(brick, isOnline: !isEntering && volume.isUp(brick))
                }.map { (volume.id, "\($0.path) (\(volume.name))") }
            }
            guard !left.isEmpty, ContinuousClock.now < end,
                (try? await Task.sleep(for: Limits.maintenancePoll)) != nil
            else { return left.map(\.1).sorted() }
            let waiting = Set(left.map(\.0))
            volumes.removeAll { !waiting.contains($0.id) }
        }
    }
}

extension PeerChanges {
    func setMaintenance(_ isOn: Bool, of peer: Peer) async throws -> Peer {
        let key = Peer.maintenanceKey
        try await local.calls.editPeer(
            peer.id, name: nil, addresses: nil, metadata: isOn ? [key: "true"] : [:],
            removingMetadata: isOn ? [] : [key])
        var wanted = peer
        wanted.isInMaintenance = isOn
        return await seen(peer.id) { $0.isInMaintenance == isOn } ?? wanted
    }
}

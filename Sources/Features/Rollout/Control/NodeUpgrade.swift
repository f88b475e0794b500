import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Each node runs its own upgrade. After a restart, it resumes from its stored phase:
///
///     waiting → stopping → upgrading → starting → done
///        ↑─────────┘ while clients need the node, or heals are pending
struct NodeUpgrade: Sendable {
    var reconciler: ControlReconciler {
        .periodic(
            "rollout", summary: "Upgrades GlusterFS on this node during a rollout.",
            deadline: .seconds(300)
        ) {
            try await self.run(on: $0, $1)
        }
    }

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        guard try await core.peers()[node]?.rolloutPhase != nil,
            try await RolloutRecord.current(of: RolloutRecord.order(core))?.id == node
        else { return }
        let record = try await RolloutRecord(core)
        guard record.state != .failed else { return }
        var blocker: String?
        do throws(GD2Error) { try await advance(node, record, core) } catch {
            blocker = "\(core.peerName(node)): \(error.message)"
            if error.code == .dependency {
                return try await record.update(core) { _ in
                    try await RolloutRecord.set(.failed, blocker: blocker, core)
                }
            }
        }
        if blocker != record.blocker {
            try await record.update(core) { _ in try await RolloutRecord.setBlocker(blocker, core) }
        }
    }

    /// Throws the reason for waiting. The code is `dependency` if an administrator must intervene.
    private func advance(_ node: PeerID, _ record: RolloutRecord, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        while let peer = try await core.peers()[node], let phase = peer.rolloutPhase {
            let next: RolloutInfo.Phase
            switch phase {
            case .waiting:
                guard record.state == .running else { return }
                // This also fails if the administrator put the node in maintenance, which the
                // rollout must not end.
                try await core.checkMaintenance(of: peer)
                guard try await begin(peer, record, core) else { return }
                continue
            case .stopping:
                if !peer.isInMaintenance { try await stop(peer, core) }
                next = .upgrading
            case .upgrading:
                try await upgrade(peer, attempt: record.attempt, core)
                next = .starting
            case .starting:
                // Continue in the next run, when clients have reconnected and heals have started.
                if peer.isInMaintenance { return try await core.setMaintenance(false, of: peer) }
                return try await finish(peer, record, core)
            case .done: return
            }
            try await core.mark(peer) { $0.rolloutPhase = next }
        }
    }

    /// Returns false if the rollout was paused or stopped after `record` was read.
    private func begin(_ peer: Peer, _ record: RolloutRecord, _ core: any VolumeCore)
        async throws(GD2Error) -> Bool
    {
        var hasBegun = false
        try await record.update(core) { current in
            guard current.state == .running else { return }
            try await core.mark(peer) { $0.rolloutPhase = .stopping }
            hasBegun = true
        }
        return hasBegun
    }

    private func stop(_ peer: Peer, _ core: any VolumeCore) async throws(GD2Error) {
        do { try await core.setMaintenance(true, of: peer) } catch {
            if error.code == .conflict { try await core.mark(peer) { $0.rolloutPhase = .waiting } }
            throw error
        }
    }

    private func upgrade(_ peer: Peer, attempt: String, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        switch try await core.send(UpgradeCalls.run, attempt, toOwn: peer) {
        case .done: break
        case .running: throw GD2Error(.timedOut, "\(UpgradeCalls.path) is still running")
        case .failed(let why):
            throw GD2Error(
                .dependency,
                "\(why); the node's bricks remain stopped; fix the problem, then run glustercli "
                    + "rollout resume"
            )
        }
    }

    private func finish(_ peer: Peer, _ record: RolloutRecord, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let volumes = try await core.volumes().filter {
            $0.head.state == .started && !$0.bricks(of: peer.id).isEmpty
        }
        let version = try await core.send(UpgradeCalls.serving, volumes.map(\.id), toOwn: peer)
        try await record.update(core) { _ in
            try await RolloutRecord.setVersion(version, of: peer, core)
            try await core.mark(peer) { $0.rolloutPhase = nil }
        }
    }
}

extension VolumeCore {
    fileprivate func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, toOwn peer: Peer
    ) async throws(GD2Error) -> Answer {
        guard let answer = await send(call, argument, to: [peer.id])[peer.id] else {
            throw GD2Error(.unavailable, "gd2-brickd is not responding")
        }
        return try answer.get()
    }
}

import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Each node takes its own turn. After a restart it goes on from its phase:
///
///     waiting → stopping → upgrading → starting → done
///        ↑─────────┘ while clients need it, or files wait to be healed
struct NodeTurn: Sendable {
    var reconciler: ControlReconciler {
        .periodic(
            "rollout", summary: "Upgrades this node when a rollout reaches it.",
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
        var obstacle: String?
        do throws(GD2Error) { try await advance(node, record, core) } catch {
            obstacle = "\(core.peerName(node)): \(error.message)"
            if error.code == .dependency {
                return try await RolloutRecord.set(.failed, obstacle: obstacle, core)
            }
        }
        if obstacle != record.settings["obstacle"] {
            try await core.setSettings(["obstacle": obstacle], RolloutRecord.feature)
        }
    }

    /// Throws what it waits for; `dependency` if that takes an administrator.
    private func advance(_ node: PeerID, _ record: RolloutRecord, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        while let peer = try await core.peers()[node], let phase = peer.rolloutPhase {
            let next: RolloutInfo.Phase
            switch phase {
            case .waiting:
                guard record.state == .running else { return }
                // Also refused in a maintenance of the administrator's, which is not ours to end.
                try await core.checkMaintenance(of: peer)
                next = .stopping
            case .stopping:
                if !peer.isInMaintenance { try await stop(peer, core) }
                next = .upgrading
            case .upgrading:
                try await upgrade(peer, attempt: record.attempt, core)
                next = .starting
            case .starting:
                // The next run goes on. By then clients are back, and heals have begun.
                if peer.isInMaintenance { return try await core.setMaintenance(false, of: peer) }
                return try await finish(peer, core)
            case .done: return
            }
            try await core.mark(peer) { $0.rolloutPhase = next }
        }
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
        case .running: throw GD2Error(.timedOut, "\(UpgradeCalls.path) is running")
        case .failed(let why):
            throw GD2Error(
                .dependency,
                "\(why); its bricks stay stopped: fix that, then run glustercli rollout resume")
        }
    }

    private func finish(_ peer: Peer, _ core: any VolumeCore) async throws(GD2Error) {
        let volumes = try await core.volumes().filter {
            $0.head.state == .started && !$0.bricks(of: peer.id).isEmpty
        }
        let version = try await core.send(UpgradeCalls.serving, volumes.map(\.id), toOwn: peer)
        try await core.setSettings([RolloutRecord.versionKey(peer): version], RolloutRecord.feature)
        try await core.mark(peer) { $0.rolloutPhase = nil }
    }
}

extension VolumeCore {
    fileprivate func send<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>, _ argument: Argument, toOwn peer: Peer
    ) async throws(GD2Error) -> Answer {
        guard let answer = await send(question, argument, to: [peer.id])[peer.id] else {
            throw GD2Error(.unavailable, "gd2-brickd does not answer")
        }
        return try answer.get()
    }
}

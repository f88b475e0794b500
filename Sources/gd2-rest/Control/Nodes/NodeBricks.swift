import BrickAPI
import EventLoops
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction

/// Runs steps on a node's gd2-brickd.
protocol StepTarget: Sendable {
    func run(_ command: StepCommand, on peer: PeerID) async throws
    /// True if the node is known to be unreachable, or has left the cluster.
    func isAway(_ peer: PeerID) async -> Bool
}

/// Calls gd2-brickd on any node: locally through its socket, and remotely through gd2-store.
struct NodeBricks: StepTarget {
    let own: BrickClient
    let local: LocalStore

    /// The live brick states from a volume's nodes, and the nodes that did not respond.
    struct States: Sendable {
        var live: [PeerID: [BrickState]] = [:]
        var missing: [PeerID: MissingNode] = [:]

        func isOnline(_ brick: Brick) -> Bool {
            live[brick.peer]?.contains {
                $0.report.index == brick.index && $0.report.phase == .online
            } == true
        }

        /// False if the brick's node did not respond.
        func confirm(_ brick: Brick, isOnline expected: Bool) -> Bool {
            live[brick.peer] != nil && isOnline(brick) == expected
        }
    }

    /// A copy that waits longer on a busy host, so that a slow node does not block a change.
    var patient: NodeBricks { NodeBricks(own: own, local: local.patient) }

    func isOwn(_ peer: PeerID) -> Bool { peer == local.mirror.view.identity?.peer }

    func relay(to peer: PeerID) -> BrickRelay {
        BrickRelay { [calls = local.calls] method, message, timeout throws(GD2Error) in
            try await calls.callBrick(
                of: peer, method: method, message: message, timeout: timeout)
        }
    }

    func run(_ command: StepCommand, on peer: PeerID) async throws {
        // Stop waiting if the node is or becomes unreachable.
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                do {
                    if isOwn(peer) {
                        try await own.run(command, timeout: Limits.stepTimeout)
                    } else {
                        try await relay(to: peer).run(command, timeout: Limits.stepTimeout)
                    }
                } catch let error as GD2Error {
                    throw placed(error, on: peer)
                }
            }
            group.addTask { try await failWithoutBrickd(of: peer) }
            if !isOwn(peer) { group.addTask { try await failWhenUnreachable(peer) } }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// Adds the node's name to an error that identifies a brick only by its path, which is
    /// ambiguous.
    private func placed(_ error: GD2Error, on peer: PeerID) -> GD2Error {
        guard error.message.hasPrefix("brick /") else { return error }
        let message = "brick \(name(of: peer)):" + error.message.dropFirst("brick ".count)
        return GD2Error(error.code, message, fields: error.fields)
    }

    func name(of peer: PeerID) -> String {
        ClusterNames(view: local.mirror.view).name(of: peer)
    }

    /// Most steps end before the first check, which makes gd2-store list all nodes.
    private func failWhenUnreachable(_ peer: PeerID) async throws -> Never {
        try await local.clock.sleep(Limits.freshPoll)
        while await local.unreachable(of: [peer]).isEmpty {
            try await local.clock.sleep(Limits.reachabilityEvery)
        }
        throw noAnswer(of: peer)
    }

    func noAnswer(of peer: PeerID) -> GD2Error {
        GD2Error(
            .unavailable, "node \(name(of: peer)) is unreachable; see glustercli peer status")
    }

    /// Detects an unresponsive gd2-brickd sooner than the step timeout, with a query that is served
    /// from memory. Runs until cancelled if gd2-brickd responds.
    private func failWithoutBrickd(of peer: PeerID) async throws -> Never {
        let noVolume = VolumeID(high: 0, low: 0)
        try await local.clock.sleep(Limits.brickdQuiet)
        do {
            let limit = Limits.brickdStart - Limits.brickdQuiet
            _ =
                isOwn(peer)
                ? try await own.status(of: noVolume, timeout: limit)
                : try await relay(to: peer).status(of: noVolume, timeout: limit)
        } catch let error where [.unavailable, .timedOut].contains(error.code) {
            let name = name(of: peer)
            throw GD2Error(
                .unavailable,
                "gd2-brickd on \(name) is not responding; run systemctl status gd2-brickd on "
                    + "\(name)"
            )
        } catch {}
        while true { try await local.clock.sleep(Limits.stepTimeout) }
    }

    /// Waits until a newly added node is ready for bricks, or until the timeout.
    func waitForBrickd(of peer: PeerID) async {
        let noVolume = VolumeID(high: 0, low: 0)
        let end = local.clock.now() + Limits.newPeerReady
        while local.clock.now() < end {
            if (try? await relay(to: peer).status(of: noVolume, timeout: Limits.brickdStart)) != nil
            {
                return
            }
            guard (try? await local.clock.sleep(Limits.newPeerEvery)) != nil else { return }
        }
    }

    func isAway(_ peer: PeerID) async -> Bool {
        guard !isOwn(peer), let probed = await local.peers() else { return false }
        guard let seen = probed[peer] else { return true }
        // A node that has never been probed may be reachable.
        return !seen.isReachable && seen.seenAgo != nil
    }

    /// Queries the volume's nodes in parallel within the read timeout, skipping unreachable nodes.
    func states(of volume: Volume, _ state: ClusterState) async -> States {
        let peers = Set(volume.topology.allBricks.map(\.peer))
        let found = await probes(of: peers)
        let waits = local.waits
        let left = peers.allSatisfy(isOwn) ? waits.read : waits.read - waits.probes
        let reachable = peers.filter { isOwn($0) || found[$0]?.isReachable != false }
        let answers = await fanOut(to: reachable) { peer -> [BrickState]? in
            await ask(peer, volume.id, within: left)
        }
        var states = States()
        states.live = answers.compactMapValues { $0 }
        for peer in peers where states.live[peer] == nil {
            states.missing[peer] = missing(peer, found[peer], state)
        }
        return states
    }

    /// Checks whether directories can become bricks, on all nodes in parallel and within the read
    /// timeout. Returns the errors by node, and the nodes that did not respond. Changes nothing.
    func examine(
        _ bricks: [PeerID: BrickArguments]
    ) async -> (refusals: [PeerID: GD2Error], unasked: Set<PeerID>) {
        let limit = local.waits.read
        return await withTaskGroup(of: (PeerID, [GD2Error]?).self) { group in
            for (peer, arguments) in bricks {
                group.addTask {
                    let reported = await local.answer(within: limit) {
                        isOwn(peer)
                            ? try? await own.examine(arguments, timeout: limit)
                            : try? await relay(to: peer).examine(arguments, timeout: limit)
                    }
                    return (peer, reported)
                }
            }
            var refusals: [PeerID: GD2Error] = [:]
            var unasked: Set<PeerID> = []
            for await (peer, reported) in group {
                if let reported {
                    refusals[peer] = reported.first.map { placed($0, on: peer) }
                } else {
                    unasked.insert(peer)
                }
            }
            return (refusals, unasked)
        }
    }

    private func ask(
        _ peer: PeerID, _ volume: VolumeID, within limit: Duration
    ) async -> [BrickState]? {
        await local.answer(within: limit) {
            isOwn(peer)
                ? try? await own.status(of: volume, timeout: limit)
                : try? await relay(to: peer).status(of: volume, timeout: limit)
        }
    }

    private func missing(
        _ peer: PeerID, _ probe: PeerState?, _ state: ClusterState
    ) -> MissingNode {
        let name = state.peers[peer]?.name ?? "\(peer)"
        var node = MissingNode(peerID: "\(peer)", name: name, message: "")
        if isOwn(peer) {
            node.message = "gd2-brickd is not responding"
        } else if let probe, !probe.isReachable {
            node.heardSecondsAgo = probe.seenAgo?.components.seconds
            node.message =
                node.heardSecondsAgo.map { "\(name) has been unreachable for \($0) s" }
                ?? "\(name) is unreachable"
        } else {
            node.message = "gd2-brickd on \(name) is not responding"
        }
        return node
    }
}

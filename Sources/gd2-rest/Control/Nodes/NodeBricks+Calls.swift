import BrickAPI
import EventLoops
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI

extension NodeBricks {
    func query<Argument, Answer>(
        _ query: NodeQuery<Argument, Answer>, _ argument: Argument, on peers: Set<PeerID>,
        within limit: Duration = Limits.callTimeout
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        await send(query, argument, to: peers, within: limit)
    }

    func perform<Argument, Answer>(
        _ action: NodeAction<Argument, Answer>, _ argument: Argument, on peers: Set<PeerID>,
        within limit: Duration = Limits.callTimeout
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        await send(action, argument, to: peers, within: limit)
    }

    /// Calls all `peers` in parallel. The call to a peer that is known to be unreachable fails
    /// immediately.
    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>,
        within limit: Duration
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        let seen = local.wereAllReachable ? [:] : await probes(of: peers)
        // An action, such as a barrier, must reach every node without delay. A slow query would
        // use up the time before the last nodes had their turn.
        let isQuery = (call as Any) is NodeQuery<Argument, Answer>
        var results = await fanOut(to: peers, isSimultaneous: !isQuery || limit > Limits.fanOutTime)
        {
            peer -> Result<Answer, GD2Error> in
            if let error = TimedOutNodes.current?[peer] { return .failure(error) }
            let isUnresponsive = seen[peer].map { !$0.isReachable && $0.seenAgo != nil } ?? false
            let start = local.clock.now()
            do throws(GD2Error) {
                if isUnresponsive, !isOwn(peer) { throw noAnswer(of: peer) }
                let answer: Answer = try await send(call, argument, to: peer, within: limit)
                return .success(answer)
            } catch {
                // The error code of a timeout depends on where the call was waiting.
                if local.clock.now() - start > limit * 0.8 {
                    TimedOutNodes.current?[peer] = GD2Error(.unavailable, error.message)
                }
                return .failure(error)
            }
        }
        for peer in peers.subtracting(results.keys) {
            results[peer] = .failure(
                GD2Error(.timedOut, "the query timed out before it reached this node; try again"))
        }
        return results
    }

    private func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peer: PeerID,
        within limit: Duration
    ) async throws(GD2Error) -> Answer {
        let json: [UInt8]
        do { json = Array(try JSONEncoder().encode(argument)) } catch {
            throw GD2Error(
                .internal, "cannot encode the \(call.name) request: \(error)")
        }
        let reply =
            isOwn(peer)
            ? try await own.ask(call.name, json, timeout: limit)
            : try await relay(to: peer).ask(call.name, json, timeout: limit)
        switch reply {
        case .unknown(let program):
            throw GD2Error(
                .conflict,
                "\(program) on \(name(of: peer)) does not support \(call.name) requests; "
                    + "upgrade gd2 on that node"
            )
        case .answer(let json):
            do { return try JSONDecoder().decode(Answer.self, from: Data(json)) } catch {
                throw GD2Error(
                    .internal,
                    "cannot decode the \(call.name) response from \(name(of: peer)): \(error)")
            }
        }
    }

    /// Returns nil if the brick's node is unreachable or runs an older version.
    func directoryState(of brick: Brick) async -> DirectoryState? {
        try? await query(
            DirectoryState.query, brick.path, on: [brick.peer], within: Limits.directoryWait)[
                brick.peer]?.get()
    }
}

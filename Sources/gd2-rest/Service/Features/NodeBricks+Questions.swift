import BrickAPI
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI

extension NodeBricks {
    /// Asks all of `peers` at once; one that is known not to answer fails at once.
    func ask<Argument, Answer>(
        _ question: NodeQuestion<Argument, Answer>, _ argument: Argument, of peers: Set<PeerID>,
        within limit: Duration = Limits.questionWait
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        var probed: [PeerID: PeerState]?
        if !peers.allSatisfy(isOwn) {
            probed = await local.answer(within: local.waits.probes) { await local.peers() }
        }
        let seen = probed ?? [:]
        return await withTaskGroup(of: (PeerID, Result<Answer, GD2Error>).self) { group in
            for peer in peers {
                let isSilent = seen[peer].map { !$0.isReachable && $0.heardAgo != nil } ?? false
                group.addTask {
                    do throws(GD2Error) {
                        if isSilent, !isOwn(peer) { throw noAnswer(of: peer) }
                        let answer = try await ask(question, argument, of: peer, within: limit)
                        return (peer, .success(answer))
                    } catch { return (peer, .failure(error)) }
                }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    private func ask<Argument, Answer>(
        _ question: NodeQuestion<Argument, Answer>, _ argument: Argument, of peer: PeerID,
        within limit: Duration
    ) async throws(GD2Error) -> Answer {
        let json: [UInt8]
        do { json = Array(try JSONEncoder().encode(argument)) } catch {
            throw GD2Error(
                .internal, "the arguments of \(question.name) cannot be encoded: \(error)")
        }
        let reply =
            isOwn(peer)
            ? try await own.ask(question.name, json, timeout: limit)
            : try await relay(to: peer).ask(question.name, json, timeout: limit)
        switch reply {
        case .unknown(let program):
            throw GD2Error(
                .conflict,
                "\(program) on \(name(of: peer)) does not know \(question.name): upgrade it")
        case .answer(let json):
            do { return try JSONDecoder().decode(Answer.self, from: Data(json)) } catch {
                throw GD2Error(
                    .internal,
                    "the answer of \(name(of: peer)) to \(question.name) cannot be read: \(error)")
            }
        }
    }

    /// Returns nil if the brick's node is unreachable or runs an older version.
    func directoryState(of brick: Brick) async -> DirectoryState? {
        try? await ask(
            DirectoryState.question, brick.path, of: [brick.peer], within: Limits.directoryWait)[
                brick.peer]?.get()
    }
}

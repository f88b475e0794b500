public import GD2Error
public import GlusterModel

extension VolumeCore {
    /// What `examine` finds of each of `volumes`; it may ask their nodes.
    public func findings(
        of volumes: [Volume],
        _ examine: @escaping @Sendable (Volume) async -> FeatureFinding?
    ) async -> [FeatureFinding] {
        await volumes.gather { await examine($0).map { [$0] } ?? [] }
    }

    /// Asks one node of the volume, and the next if that is unavailable.
    public func askAny<Argument, Answer>(
        _ question: NodeQuestion<Argument, Answer>, _ argument: Argument, of volume: Volume
    ) async throws(GD2Error) -> Answer {
        var reasons: [String] = []
        for peer in Set(volume.topology.bricks.map(\.peer)).sorted().prefix(3) {
            guard let answer = await ask(question, argument, of: [peer])[peer] else { continue }
            guard case .failure(let error) = answer, error.code == .unavailable else {
                return try answer.get()
            }
            reasons.append("\(peerName(peer)): \(error.message)")
        }
        throw GD2Error(.unavailable, "volume \(volume.name): " + reasons.joined(separator: "; "))
    }

    /// Throws, with `what` and the nodes' reasons, when one of them failed.
    public func requireAll<Answer>(
        _ answers: [PeerID: Result<Answer, GD2Error>], or what: String
    ) throws(GD2Error) {
        let failures = answers.compactMap { peer, answer in
            if case .failure(let error) = answer {
                "\(peerName(peer)): \(error.message)"
            } else {
                nil
            }
        }
        guard failures.isEmpty else {
            throw GD2Error(.unavailable, "\(what): " + failures.sorted().joined(separator: "; "))
        }
    }
}

extension Array where Element: Sendable {
    /// What `body` finds of all elements, in any order. It runs for some at a time, since each may
    /// ask nodes.
    public func gather<Found: Sendable>(
        atOnce: Int = 64, _ body: @escaping @Sendable (Element) async -> [Found]
    ) async -> [Found] {
        await withTaskGroup(of: [Found].self) { group in
            var (waiting, found) = (dropFirst(atOnce), [Found]())
            for element in prefix(atOnce) { group.addTask { await body(element) } }
            for await some in group {
                found += some
                if let next = waiting.popFirst() { group.addTask { await body(next) } }
            }
            return found
        }
    }
}

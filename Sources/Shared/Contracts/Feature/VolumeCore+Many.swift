public import GD2Error
public import GlusterModel

extension VolumeCore {
    public var holdsFailover: Bool { false }

    public func startedVolumes() async throws(GD2Error) -> [Volume] {
        try await volumes().filter { $0.head.state == .started }
    }

    public func query<Argument, Answer>(
        _ query: NodeQuery<Argument, Answer>, _ argument: Argument, on peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        await send(query, argument, to: peers)
    }

    public func perform<Argument, Answer>(
        _ action: NodeAction<Argument, Answer>, _ argument: Argument, on peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        await send(action, argument, to: peers)
    }

    /// Collects the findings of `examine` for all `volumes`. `examine` may query their nodes.
    public func findings(
        of volumes: [Volume],
        _ examine: @escaping @Sendable (Volume) async -> FeatureFinding?
    ) async -> [FeatureFinding] {
        await volumes.gather { await examine($0).map { [$0] } ?? [] }
    }

    /// Calls one node of the volume, and tries the next node if that one is unavailable.
    public func sendToAny<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, of volume: Volume
    ) async throws(GD2Error) -> Answer {
        var reasons: [String] = []
        for peer in Set(volume.topology.bricks.map(\.peer)).sorted().prefix(3) {
            guard let answer = await send(call, argument, to: [peer])[peer] else { continue }
            guard case .failure(let error) = answer, error.code == .unavailable else {
                return try answer.get()
            }
            reasons.append("\(peerName(peer)): \(error.message)")
        }
        throw GD2Error(.unavailable, "volume \(volume.name): " + reasons.joined(separator: "; "))
    }

    /// If any node failed, throws an error with `what` and the nodes' errors.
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
    /// Collects the results of `body` for all elements, in any order. Concurrency is limited,
    /// because each call may query nodes.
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

extension Array {
    /// Runs `body` for every element, even after a failure, and then throws the first error.
    public func tryEach(_ body: (Element) async throws -> Void) async throws(GD2Error) {
        var failure: GD2Error?
        for element in self {
            do { try await body(element) } catch {
                failure = failure ?? (error as? GD2Error) ?? GD2Error(.internal, "\(error)")
            }
        }
        if let failure { throw failure }
    }
}

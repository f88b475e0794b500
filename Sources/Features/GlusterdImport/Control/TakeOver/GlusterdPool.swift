import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Controls the cluster's glusterd processes from gd2-rest.
struct GlusterdPool: Sendable {
    let core: any VolumeCore

    private static let holdPolls = 100
    private static let holdPoll = Duration.milliseconds(50)
    /// glusterd takes about 5 s to start, and retries a lost peer every 3 s.
    private static let timeout = Duration.seconds(40)
    private static let steady = Duration.seconds(4)
    private static let poll = Duration.milliseconds(300)

    /// Returns the resulting state of each glusterd, keyed by node name.
    @discardableResult func order(_ order: GlusterdCommand, _ nodes: [Peer]) async throws(GD2Error)
        -> [String: GlusterdState]
    {
        let answers = await core.perform(GlusterdCalls.order, order, on: Set(nodes.map(\.id)))
        var states: [String: GlusterdState] = [:]
        for node in nodes {
            guard let answer = answers[node.id] else {
                throw GD2Error(.unavailable, "node \(node.name) did not respond; try again")
            }
            do { states[node.name] = try answer.get() } catch {
                throw GD2Error(error.code, "node \(node.name): \(error.message)")
            }
        }
        return states
    }

    /// Suspends every glusterd before terminating any. Otherwise the remaining ones would lose
    /// quorum and stop their bricks.
    func end(_ nodes: [Peer]) async throws(GD2Error) {
        try await order(.keepBricks, nodes)
        let error = await withTaskGroup(of: Void.self) { group -> GD2Error? in
            group.addTask { _ = try? await order(.hold, nodes) }
            defer { group.cancelAll() }
            do throws(GD2Error) {
                try await waitUntilHeld(nodes)
                try await order(.end, nodes)
                return nil
            } catch { return error }
        }
        if let error {
            throw GD2Error(error.code, "\(error.message); run glustercli import start again")
        }
    }

    func restore(_ nodes: [Peer]) async throws(GD2Error) {
        try await wait("glusterd did not start; see journalctl -u glusterd") {
            () throws(GD2Error) in
            try await order(.restore, nodes).filter { $0.value != .running }.map(\.key)
        }
    }

    /// Returns the connected peers of each running glusterd, keyed by node name.
    func connections(of nodes: [Peer]) async -> [String: Set<PeerID>] {
        let answers = await core.query(GlusterdCalls.connected, true, on: Set(nodes.map(\.id)))
        return nodes.reduce(into: [:]) { all, node in
            if let found = try? answers[node.id]?.get(), !found.isEmpty { all[node.name] = found }
        }
    }

    /// Waits until the running glusterd on each of `nodes` is connected to all of `others`.
    /// glusterd reports a peer as connected before the handshake. If the handshake fails, as it can
    /// with a gd2-pmap that has just started, glusterd accepts changes without that peer until it
    /// retries. `steadily` waits out that window.
    func wait(until nodes: [Peer], see others: [Peer], steadily: Bool = false)
        async throws(GD2Error)
    {
        let ids = others.compactMap(\.glusterdID)
        var since: ContinuousClock.Instant?
        try await wait(
            "glusterd is not connected to all peers; "
                + "find the disconnected peer with gluster pool list, "
                + "then check that gd2-pmap is running on that peer"
        ) { () throws(GD2Error) in
            let seen = await connections(of: nodes)
            let late = nodes.map(\.name).filter { seen[$0]?.isSuperset(of: ids) != true }
            since = late.isEmpty ? since ?? .now : nil
            guard steadily, let since, .now < since + Self.steady else { return late }
            return nodes.map(\.name)
        }
    }

    private func wait(_ problem: String, for late: () async throws(GD2Error) -> [String])
        async throws(GD2Error)
    {
        let end = ContinuousClock.now + Self.timeout
        while case let names = try await late(), !names.isEmpty {
            guard ContinuousClock.now < end, (try? await Task.sleep(for: Self.poll)) != nil else {
                throw GD2Error(.timedOut, "on \(VolumeCheck.list(names.sorted())), \(problem)")
            }
        }
    }

    private func waitUntilHeld(_ nodes: [Peer]) async throws(GD2Error) {
        var moving: [String] = []
        for _ in 0..<Self.holdPolls {
            moving = try await order(.query, nodes).filter { $0.value == .running }.keys.sorted()
            guard !moving.isEmpty else { return }
            do { try await Task.sleep(for: Self.holdPoll) } catch { break }
        }
        throw GD2Error(
            .unavailable,
            "cannot suspend glusterd on \(VolumeCheck.list(moving)): "
                + "timed out waiting for the process to pause")
    }
}

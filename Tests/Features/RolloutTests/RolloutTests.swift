import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureModel

@Suite struct RolloutTests {
    /// A fake cluster with nodes a, b and c.
    private final class Cluster: QuietCore {
        struct State {
            var peers = ["a", "b", "c"].enumerated().map { number, name in
                Peer(
                    id: PeerID(high: 1, low: UInt64(9 - number)), name: name, addresses: [],
                    clientAddresses: [])
            }
            var settings: [String: String] = [:]
            /// The keys of the settings from an earlier epoch.
            var restored: Set<String> = []
            var isLocked = false
            /// The state that another node stores just before the lock is acquired.
            var racingState: String?
            var isHealing = false
            var isOffline = false
            /// Keyed by node name. Nodes without an entry finish immediately.
            var outcomes: [String: UpgradeCalls.Outcome] = [:]
            /// The reason that a node's program cannot be run, keyed by node name.
            var problems: [String: String] = [:]
            /// A log of events, such as `a stops`.
            var diary: [String] = []
            var attempts: Set<String> = []
        }

        let state = Mutex(State())
        var diary: [String] { state.withLock { $0.diary } }

        /// Runs each node's upgrade task `times` times, in reverse node order.
        func tick(_ times: Int = 10) async throws {
            for _ in 0..<times {
                for peer in state.withLock({ $0.peers }).reversed() {
                    try await NodeUpgrade().run(on: peer.id, self)
                }
            }
        }

        func info() async throws -> RolloutInfo { try await RolloutRecord(self).info }

        func peers() async throws(GD2Error) -> [PeerID: Peer] {
            state.withLock { Dictionary(uniqueKeysWithValues: $0.peers.map { ($0.id, $0) }) }
        }
        func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error) {
            var all = state.withLock { $0.peers }
            guard let place = all.firstIndex(where: { $0.id == peer.id }) else { return }
            change(&all[place])
            state.withLock { [new = all[place]] in $0.peers[place] = new }
        }
        func checkMaintenance(of peer: Peer) async throws(GD2Error) {
            if peer.isInMaintenance { throw GD2Error(.conflict, "already in maintenance") }
            if state.withLock({ $0.isHealing }) { throw GD2Error(.conflict, "files wait") }
        }
        func setMaintenance(_ isOn: Bool, of peer: Peer) async throws(GD2Error) {
            try await mark(peer) { $0.isInMaintenance = isOn }
            state.withLock { $0.diary.append("\(peer.name) \(isOn ? "stops" : "starts")") }
        }
        func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
            state.withLock { $0.settings }
        }
        func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String> {
            state.withLock { $0.restored }
        }
        func exclusively<Value: Sendable>(_ feature: String, _ body: () async throws -> Value)
            async throws(GD2Error) -> Value
        {
            state.withLock { state in
                state.isLocked = true
                if let racing = state.racingState { state.settings["state"] = racing }
            }
            defer { state.withLock { $0.isLocked = false } }
            do { return try await body() } catch {
                throw error as? GD2Error ?? GD2Error(.internal, "\(error)")
            }
        }
        func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
            let isLocked = state.withLock { $0.isLocked }
            #expect(isLocked)
            state.withLock { for (key, value) in changes { $0.settings[key] = value } }
            state.withLock { $0.restored.subtract(changes.keys) }
        }
        func send<Kind, Argument, Answer>(
            _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument,
            to peers: Set<PeerID>
        ) async -> [PeerID: Result<Answer, GD2Error>] {
            if call.name == UpgradeCalls.problem.name {
                let problems = state.withLock { $0.problems }
                return peers.reduce(into: [:]) { answers, peer in
                    guard let answer = (problems[peerName(peer)] ?? "") as? Answer else { return }
                    answers[peer] = .success(answer)
                }
            }
            guard let peer = peers.first else { return [:] }
            let name = peerName(peer)
            let answer: (any Sendable)? = state.withLock { [attempt = argument as? String] state in
                guard let attempt else { return state.isOffline ? nil : "11.1" }
                state.attempts.insert(attempt)
                return state.outcomes[name] ?? .done
            }
            guard let answer = answer as? Answer else {
                return [peer: .failure(GD2Error(.unavailable, "a brick is offline"))]
            }
            return [peer: .success(answer)]
        }
        func peerName(_ peer: PeerID) -> String {
            state.withLock { $0.peers.first { $0.id == peer }?.name ?? "" }
        }
        func volume(_ name: String) async throws(GD2Error) -> Volume {
            throw GD2Error(.notFound, name)
        }
        func volumes() async throws(GD2Error) -> [Volume] { [] }
        func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
        func place(of brick: Brick) -> String { "" }
        func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
            [UInt8]]
        { [:] }
        func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
            async throws(GD2Error)
        {}
    }

    private let cluster = Cluster()

    @Test func nodesUpgradeInNameOrder() async throws {
        #expect(try await cluster.info().state == .none)
        try await RolloutVerb.start.execute(cluster)
        await #expect(throws: GD2Error.self) { try await RolloutVerb.start.execute(cluster) }
        try await cluster.tick()
        #expect(cluster.diary == ["a", "b", "c"].flatMap { ["\($0) stops", "\($0) starts"] })
        let info = try await cluster.info()
        #expect(info.state == .done && info.nodes.map(\.version) == ["11.1", "11.1", "11.1"])
    }

    @Test func noNodeStopsWhileHealsArePendingOrBricksAreOffline() async throws {
        cluster.state.withLock { $0.isHealing = true }
        await #expect(throws: GD2Error.self) { try await RolloutVerb.start.plan(cluster) }
        cluster.state.withLock { ($0.isHealing, $0.isOffline) = (false, true) }
        try await RolloutVerb.start.execute(cluster)
        try await cluster.tick()
        #expect(try await cluster.info().obstacle == "a: a brick is offline")
        cluster.state.withLock { ($0.isHealing, $0.isOffline) = (true, false) }
        try await cluster.tick()
        #expect(try await cluster.info().obstacle == "b: files wait")
        #expect(cluster.diary == ["a stops", "a starts"])
    }

    @Test func aRolloutFromAnEarlierEpochWaitsToBeResumed() async throws {
        try await RolloutVerb.start.execute(cluster)
        cluster.state.withLock { $0.restored = Set($0.settings.keys) }
        try await cluster.tick()
        #expect(cluster.diary.isEmpty)
        #expect(try await cluster.info().state == .failed)
        try await RolloutVerb.resume.execute(cluster)
        try await cluster.tick()
        cluster.state.withLock { $0.restored = Set($0.settings.keys) }
        #expect(try await cluster.info().state == .done)
    }

    @Test func recordsArePlainTextAndADamagedOneIsKept() async throws {
        try await RolloutVerb.start.execute(cluster)
        try await cluster.tick()
        let settings = cluster.state.withLock { $0.settings }
        #expect(settings["state"] == "running")
        #expect(settings["version/\(PeerID(high: 1, low: 9))"] == "11.1")
        cluster.state.withLock { $0.settings["state"] = "runn" }
        await #expect(throws: GD2Error.self) { try await RolloutVerb.start.execute(cluster) }
        let kept = cluster.state.withLock { $0.settings["state"] }
        #expect(kept == "runn")
    }

    @Test func noNodeStopsIfTheRolloutIsPausedDuringItsCheck() async throws {
        try await RolloutVerb.start.execute(cluster)
        cluster.state.withLock { $0.racingState = "paused" }
        try await cluster.tick()
        #expect(cluster.diary.isEmpty)
    }

    @Test func noNodeStopsIfAProgramCannotBeRun() async throws {
        cluster.state.withLock { $0.problems["c"] = "not executable" }
        let error = await #expect(throws: GD2Error.self) {
            try await RolloutVerb.start.plan(cluster)
        }
        #expect(
            error?.message
                == "cannot start the rollout because node c cannot be upgraded: not executable")
        await #expect(throws: GD2Error.self) { try await RolloutVerb.start.execute(cluster) }
        try await cluster.tick()
        #expect(cluster.diary.isEmpty)
    }

    @Test func aFailedNodeStaysStoppedUntilItIsRetried() async throws {
        cluster.state.withLock { $0.outcomes["a"] = .failed("no mirror") }
        try await RolloutVerb.start.execute(cluster)
        try await cluster.tick()
        cluster.state.withLock { $0.outcomes = [:] }
        try await cluster.tick()
        #expect(try await cluster.info().state == .failed && cluster.diary == ["a stops"])
        try await RolloutVerb.resume.execute(cluster)
        try await cluster.tick()
        #expect(try await cluster.info().state == .done)
        #expect(cluster.state.withLock { $0.attempts.count } == 2)
    }

    @Test(arguments: [RolloutVerb.pause, .stop])
    func theCurrentNodeFinishesAfterPauseOrStop(verb: RolloutVerb) async throws {
        cluster.state.withLock { $0.outcomes["a"] = .running }
        try await RolloutVerb.start.execute(cluster)
        try await cluster.tick()
        try await verb.execute(cluster)
        cluster.state.withLock { $0.outcomes = [:] }
        try await cluster.tick()
        #expect(cluster.diary == ["a stops", "a starts"])
        #expect(try await cluster.info().state == (verb == .pause ? .paused : .stopped))
    }

    @Test func manualMaintenanceIsLeftAlone() async throws {
        try await RolloutVerb.start.execute(cluster)
        cluster.state.withLock { $0.peers[0].isInMaintenance = true }
        try await cluster.tick()
        #expect(cluster.diary.isEmpty)
    }
}

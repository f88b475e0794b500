import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

enum RolloutRoutes {
    static let all: [FeatureRoute] = [
        API.rolloutStatus.read { _, core in
            try await core.require(.rollout)
            return try await RolloutRecord(core).info
        },
        route(API.rolloutStart, .start), route(API.rolloutPause, .pause),
        route(API.rolloutResume, .resume), route(API.rolloutStop, .stop),
    ]

    private static func route(_ api: APIRoute<Void, Void, Void>, _ verb: RolloutVerb)
        -> FeatureRoute
    {
        api.change(
            plan: { _, core in try await verb.plan(core) },
            answer: { call, core in
                try await verb.execute(core)
                guard verb == .start else { return }
                try await core.follow(
                    .rollout, "", object: "cluster", parts: RolloutRecord.order(core).count,
                    for: call)
            })
    }
}

/// The administrator's actions on a rollout. None of them interrupts a node's upgrade.
enum RolloutVerb: String {
    case start, pause, resume, stop

    /// Each check queries all nodes that share a volume with the checked node.
    private static let checksAtOnce = 8

    func plan(_ core: any VolumeCore) async throws(GD2Error) -> DryRunInfo {
        let record = try await checked(core)
        let peers = record.peers.filter { self == .start || $0.rolloutPhase != nil }
        let shouldContinue = self == .start || self == .resume
        return DryRunInfo(
            changes: peers.filter { shouldContinue || $0.rolloutPhase == .waiting }.map {
                PendingChange(
                    shouldContinue ? .start : .stop, "peer/\($0.name)",
                    "\($0.name) would \(shouldContinue ? "" : "not ")be upgraded")
            })
    }

    func execute(_ core: any VolumeCore) async throws(GD2Error) {
        try await core.exclusively(RolloutRecord.feature) {
            let record = try await checked(core)
            switch self {
            case .start:
                // Stay paused until every node is marked, so that none starts out of order.
                try await RolloutRecord.set(.paused, core)
                try await record.removeVersions(core)
                try await mark(record.peers, .waiting, core)
                try await RolloutRecord.set(.running, isNewAttempt: true, core)
            case .pause: try await RolloutRecord.set(.paused, core)
            case .resume:
                try await RolloutRecord.set(.running, isNewAttempt: record.state == .failed, core)
            case .stop:
                let dropped = record.peers.filter {
                    $0.rolloutPhase == .waiting || record.state == .failed
                }
                if record.state != .failed { try await RolloutRecord.set(.paused, core) }
                try await mark(dropped, nil, core)
                try await RolloutRecord.set(.stopped, core)
            }
        }
    }

    private func mark(_ peers: [Peer], _ phase: RolloutInfo.Phase?, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let failures = await peers.gather(atOnce: Self.checksAtOnce) { peer -> [GD2Error] in
            do throws(GD2Error) { try await core.mark(peer) { $0.rolloutPhase = phase } } catch {
                return [error]
            }
            return []
        }
        if let failure = failures.first { throw failure }
    }

    private func checked(_ core: any VolumeCore) async throws(GD2Error) -> RolloutRecord {
        let record = try await RolloutRecord(core)
        let isInProgress = RolloutRecord.current(of: record.peers) != nil
        let isAllowed =
            switch self {
            case .start: !isInProgress
            case .pause: record.state == .running
            case .resume: record.state == .paused || record.state == .failed
            case .stop: isInProgress
            }
        guard isAllowed else {
            let status = record.state == .failed ? "has failed" : "is \(record.state.rawValue)"
            let state =
                isInProgress
                ? "the current rollout \(status)"
                : "no rollout is in progress"
            throw GD2Error(
                .conflict, "cannot \(rawValue) a rollout: \(state); see glustercli rollout status")
        }
        guard self == .start else { return record }
        try await checkPrograms(of: record.peers, core)
        let problems = await record.peers.gather(atOnce: Self.checksAtOnce) { peer -> [String] in
            do throws(GD2Error) { try await core.checkMaintenance(of: peer) } catch {
                return [error.message]
            }
            return []
        }
        if let problem = problems.min() {
            throw GD2Error(
                .conflict,
                "cannot start the rollout: \(problem). A rollout takes one node offline at a "
                    + "time. First wait for heals to finish, and stop any volume that cannot "
                    + "tolerate an offline node"
            )
        }
        return record
    }

    /// Checks each node's upgrade program up front, so that it does not fail to launch after the
    /// node's bricks have stopped.
    private func checkPrograms(of peers: [Peer], _ core: any VolumeCore) async throws(GD2Error) {
        let answers = await core.query(UpgradeCalls.problem, true, on: Set(peers.map(\.id)))
        for peer in peers {
            // If a node is down or runs an older gd2, any problem is reported when the rollout
            // reaches that node.
            guard case .success(let problem) = answers[peer.id], !problem.isEmpty else { continue }
            throw GD2Error(
                .conflict,
                "cannot start the rollout because node \(peer.name) cannot "
                    + "be upgraded: \(problem)")
        }
    }
}

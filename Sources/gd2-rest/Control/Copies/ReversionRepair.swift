import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// Rebuilds a reverted brick, if every other brick of its set is known to be current. AFR would
/// use a second reverted brick as a source for the heal.
struct ReversionRepair {
    let brick: Brick
    let volume: Volume
    let core: any VolumeCore

    private var members: [Brick] {
        Array(volume.topology.subvolumes.first { $0.contains(brick) } ?? [])
    }
    private var others: [Brick] { members.filter { $0 != brick } }

    func run(_ counter: BrickCounter, nowMs: Int64) async -> RevertedBrick.State {
        do throws(GD2Error) {
            let reverted = try await revertedOthers()
            let sources = others.filter { !$0.isArbiter && !reverted.contains($0) }
            if sources.isEmpty, !counter.isHeld { return .kept(sinceMs: nowMs) }
            if let other = reverted.first {
                return .waiting(cause: "\(core.name(of: other)) was reverted too")
            }
            try await requireSources()
            return try await rebuild(counter)
        } catch { return .waiting(cause: error.message) }
    }

    private func revertedOthers() async throws(GD2Error) -> [Brick] {
        var reverted: [Brick] = []
        for other in others {
            let counters = try await NodeCounters.read(on: other.peer, core)
            guard let isReverted = counters?.isReverted(other) else {
                throw GD2Error(.unavailable, "\(core.name(of: other)) is not known to be current")
            }
            if isReverted { reverted.append(other) }
        }
        return reverted
    }

    /// The brick may have the only copy of a write since it came back.
    private func requireSources() async throws(GD2Error) {
        func isSafe(_ survey: CopySurvey) -> Bool {
            others.allSatisfy { survey.reports[$0.index]?.isOnline == true }
                && survey.copies(of: members).verdict(discarding: [brick.index]) == .safe
        }
        var survey = CopySurvey(of: [members], in: volume)
        await survey.run(core, until: isSafe)
        guard isSafe(survey) else {
            throw GD2Error(.conflict, "another brick of its set is offline or needs a heal")
        }
    }

    private func rebuild(_ counter: BrickCounter) async throws(GD2Error) -> RevertedBrick.State {
        let change = CounterCalls.Change(
            volume: volume.id, brick: brick.id, found: counter.value, next: counter.value ?? 0)
        let answers = await core.perform(CounterCalls.setAside, change, on: [brick.peer])
        guard let hasSpace = try answers[brick.peer]?.get() else {
            throw GD2Error(.unavailable, "gd2-brickd is not responding")
        }
        guard hasSpace || volume.isSharedStorage else { return .full }
        let request = ResetBrickReq(brick: BrickReq(peerid: "\(brick.peer)", path: "\(brick.path)"))
        try await core.resetBrick(
            request, of: volume, for: RouteCall(caller: "reverted-bricks", parameters: [:]))
        return .rebuilt
    }
}

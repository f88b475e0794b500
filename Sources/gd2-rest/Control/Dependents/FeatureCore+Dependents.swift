import Feature
import GD2Error
import GlusterModel
import Logging
import RESTAPI

extension FeatureCore {
    func effects(of change: PlannedChange) async throws(GD2Error) -> DryRunInfo {
        let survey = await DependentSurvey.of(change.subject, self)
        return try survey.plan(change, forcedNode: nil)
    }

    /// With `force`, blockers become losses.
    func effects(of kind: NodeChangeKind, on peer: Peer, force: Bool) async throws(GD2Error)
        -> DryRunInfo
    {
        let survey = await DependentSurvey.of(.node(peer.id), self)
        return try survey.plan(.node(peer.id, kind), forcedNode: force ? peer.name : nil)
    }

    func dependents(of device: DeviceUse) async throws(GD2Error) -> [DependentInfo] {
        try await DependentSurvey.of(.device(device), self).infos()
    }

    func reportLosses(in plan: DryRunInfo, of volume: Volume?) async {
        do { try await emit(plan.lossEvents, of: volume) } catch {
            let objects = plan.losses.map(\.object).joined(separator: ", ")
            transactions.runner.log.error(
                "failed to record lost dependents",
                metadata: ["objects": "\(objects)", "error": "\(error)"])
        }
    }
}

extension DryRunInfo {
    var lossEvents: [FeatureEvent] {
        changes.filter { $0.lost == true }.map { (loss: PendingChange) -> FeatureEvent in
            let kind = String(loss.object.prefix { $0 != "/" })
            let name = String(loss.object.dropFirst(kind.count + 1))
            return FeatureEvent(
                "dependent.lost", gluster: nil,
                data: ["dependent.kind": kind, "dependent.name": name, "message": loss.text])
        }
    }
}

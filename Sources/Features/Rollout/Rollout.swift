public import Feature
import GD2Error
import RolloutAPI
public import StoreSchema

extension Feature {
    /// Upgrades GlusterFS on one node after the other, while clients go on.
    public static let rollout = Feature(
        name: RolloutRecord.feature, gate: .rollout, reconcilers: [NodeTurn().reconciler],
        handlers: UpgradeProgram.handlers, routes: RolloutRoutes.all, workflow: .rollout)
}

extension Workflow {
    /// Its job goes on while it is paused or has failed, since it can be resumed.
    static let rollout = Workflow("roll-out") { _, core throws(GD2Error) in
        let info = try await RolloutRecord(core).info
        let left = info.nodes.count { $0.phase != .done }
        return switch info.state {
        case .none, .stopped: .stopped
        case .done: .done
        case .running, .paused, .failed:
            .running(left: left, info.state.rawValue + (info.obstacle.map { ": \($0)" } ?? ""))
        }
    }
}

extension FeatureGate {
    /// An older node would never take its turn.
    public static let rollout = FeatureGate("rollout", schema: 3)
}

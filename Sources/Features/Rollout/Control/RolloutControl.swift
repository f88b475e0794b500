import Feature
import FeatureAPI
import FeatureModel
import GD2Error

extension ControlPart {
    static let rollout = ControlPart(
        .rollout, dependents: nil, credentials: nil, routes: RolloutRoutes.all,
        reconcilers: [NodeUpgrade().reconciler],
        workflows: [.rollout])
}

extension Workflow {
    /// The job keeps running while the rollout is paused or failed, because it can be resumed.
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

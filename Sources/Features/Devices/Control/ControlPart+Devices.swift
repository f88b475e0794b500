import Feature
import FeatureModel

extension ControlPart {
    static let devices = ControlPart(
        .devices, dependents: DeviceDependents(),
        routes: DeviceRoutes.all + MoveRoutes.all + CapacityLimitRoutes.all + TrashRoutes.all,
        reconcilers: [TrashSweeper().reconciler, BrickMover().reconciler], workflows: [.moves],
        checks: [DeviceHealth.healthCheck])
}

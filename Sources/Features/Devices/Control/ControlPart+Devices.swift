import Feature
import FeatureAPI
import FeatureModel

extension ControlPart {
    static let devices = ControlPart(
        .devices, dependents: DeviceDependents(), credentials: nil,
        routes: DeviceRoutes.all + MoveRoutes.all + [DeviceCapacity.route]
            + CapacityLimitRoutes.all + TrashRoutes.all,
        admission: ResetAdmission(),
        reconcilers: [
            TrashSweeper().reconciler, BrickMover().reconciler, DiskRebuilder().reconciler,
        ], workflows: [.moves, .diskReplacement],
        checks: [DeviceHealth.healthCheck, DiskHealth.healthCheck])
}

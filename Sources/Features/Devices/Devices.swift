public import Feature
import Formats
import GD2Error
import GlusterModel
public import StoreSchema

extension Feature {
    /// Disks and folders on which gd2 makes the bricks of volumes that are asked for by size.
    public static let devices: Feature = {
        let (storage, metrics) = (DeviceStorage(), SpaceMetrics())
        return Feature(
            name: Device.feature, gate: .devices,
            nodeReconcilers: [SpaceReconciler(storage: storage).reconciler],
            observer: FirstMounts(), reconcilers: [TrashSweeper().reconciler, Mover().reconciler],
            storage: storage,
            handlers: DeviceQuestions.handlers,
            routes: DeviceRoutes.all + MoveRoutes.all + LimitRoutes.all + TrashRoutes.all,
            workflow: .moves, examine: DeviceHealth.examine,
            measure: { await metrics.samples(of: $0, on: $1) })
    }()
}

extension FeatureGate {
    /// Older programs cannot read a brick that has a space.
    public static let devices = FeatureGate("devices", schema: 3)
}

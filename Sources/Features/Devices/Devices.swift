public import Feature
public import StoreSchema

extension Feature {
    /// Disks and folders on which gd2 makes the bricks of volumes that are asked for by size.
    public static let devices: Feature = {
        let storage = DeviceStorage()
        return Feature(
            name: Device.feature, gate: .devices, upkeep: SpaceUpkeep(storage: storage),
            observer: FirstMounts(), routine: Mover(), storage: storage,
            answers: DeviceQuestions.answers,
            routes: DeviceRoutes.all + MoveRoutes.all + LimitRoutes.all,
            workflow: .moves, examine: DeviceHealth.examine)
    }()
}

extension FeatureGate {
    /// Older programs cannot read a brick that has a space.
    public static let devices = FeatureGate("devices", schema: 3)
}

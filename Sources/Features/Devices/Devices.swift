public import Feature
import GD2Error
import GlusterModel
import MetricText
public import StoreSchema

extension Feature {
    /// Disks and folders on which gd2 makes the bricks of volumes that are asked for by size.
    public static let devices: Feature = {
        let (storage, metrics) = (DeviceStorage(), SpaceMetrics())
        return Feature(
            name: Device.feature, gate: .devices, upkeep: SpaceUpkeep(storage: storage),
            observer: FirstMounts(), routine: DeviceRoutine(), storage: storage,
            answers: DeviceQuestions.answers,
            routes: DeviceRoutes.all + MoveRoutes.all + LimitRoutes.all + TrashRoutes.all,
            workflow: .moves, examine: DeviceHealth.examine,
            measure: { await metrics.samples(of: $0, on: $1) })
    }()
}

private struct DeviceRoutine: Routine {
    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        // A failed sweep must not prevent the moves from running.
        var failure: GD2Error?
        do { try await TrashSweeper().run(on: node, core) } catch { failure = error }
        try await Mover().run(on: node, core)
        if let failure { throw failure }
    }
}

extension FeatureGate {
    /// Older programs cannot read a brick that has a space.
    public static let devices = FeatureGate("devices", schema: 3)
}

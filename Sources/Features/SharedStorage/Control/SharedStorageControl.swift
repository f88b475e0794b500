import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

extension ControlPart {
    static let sharedStorage = ControlPart(
        .sharedStorage, dependents: SharedStorageDependents(), credentials: nil)
}

private struct SharedStorageDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        guard volume.isSharedStorage else { return [] }
        let subject = "shared storage at \(SharedStorageCalls.mountPoint)"
        let refusal = GD2Error(
            .conflict,
            "cannot rename volume \(volume.name): "
                + "the \(SharedStorage.optionKey) option depends on its current name")
        let mounts = VolumeDependent("shared-storage", "\(volume.name)") { change in
            switch change {
            case .stop: .pauses("\(subject) would be unavailable until the volume is started")
            case .delete: .lost("\(subject) would be disabled on every node")
            case .rename: .blocks(refusal)
            case .restore: .follows("\(subject) would return to the time of the snapshot")
            case .newGraph: .follows("\(subject) would use the new list of bricks")
            }
        }
        return [mounts]
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        []
    }

    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] { [] }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    { [] }
}

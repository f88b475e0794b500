import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

struct BlockDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        let names = try await core.takenNames(BlockImage.feature).filter { $0.value == volume.id }
        let refusal = GD2Error(
            .dependency,
            "volume \(volume.name) hosts block volumes; delete them first (see glustercli block "
                + "list)")
        return names.keys.sorted().map { (name: String) -> VolumeDependent in
            let subject = "block volume \(name)"
            return VolumeDependent("block-volume", name) { change in
                switch change {
                case .stop: .pauses("\(subject) would be unavailable until the volume is started")
                case .delete: .blocks(refusal)
                case .rename: .follows("\(subject) would stay in the renamed volume")
                case .restore: .follows("\(subject) would return to the time of the snapshot")
                case .newGraph: .follows("\(subject) would use the new list of bricks")
                }
            }
        }
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        []
    }

    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] { [] }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    { [] }
}

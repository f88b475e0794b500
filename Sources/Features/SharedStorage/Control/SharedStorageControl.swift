import Feature
import FeatureModel
import GD2Error
import GlusterModel

extension ControlPart {
    static let sharedStorage = ControlPart(
        .sharedStorage, dependents: nil, admission: SharedStorageAdmission())
}

private struct SharedStorageAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        if case .rename(let volume) = change, volume.isSharedStorage {
            throw GD2Error(
                .conflict,
                "cannot rename volume \(volume.name): "
                    + "the \(SharedStorage.optionKey) option depends on its current name")
        }
        return []
    }
}

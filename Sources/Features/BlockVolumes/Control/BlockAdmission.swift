import Feature
import FeatureModel
import GD2Error
import GlusterModel

struct BlockAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .deletion(let volume) = change,
            try await core.takenNames(BlockImage.feature).values.contains(volume.id)
        else { return [] }
        throw GD2Error(
            .dependency,
            "volume \(volume.name) hosts block volumes; delete them first (see glustercli block "
                + "list)"
        )
    }
}

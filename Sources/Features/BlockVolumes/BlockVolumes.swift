public import Feature
import GD2Error
import GlusterModel
public import StoreSchema

extension Feature {
    /// Disk images in volumes, for clients to attach as loop devices: GlusterD2's `virtblock`.
    public static let blockVolumes = Feature(
        name: BlockImage.feature, gate: .blockVolumes,
        steps: [CreateImage(), DeleteImage()],
        handlers: [ImageFile.readiness, Hosting.emptiness, UnlistedImages.handler],
        mounted: [ImageFile.work, Hosting.listing], routes: BlockRoutes.all,
        examine: UnlistedImages.examine, admission: BlockAdmission())
}

struct BlockAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .deletion(let volume) = change,
            try await core.takenNames(BlockImage.feature).values.contains(volume.id)
        else { return [] }
        throw GD2Error(
            .dependency,
            "volume \(volume.name) hosts block volumes: delete them first (glustercli block list)")
    }
}

extension FeatureGate {
    /// Older programs would delete a volume with images in it.
    public static let blockVolumes = FeatureGate("block-volumes", schema: 3)
}

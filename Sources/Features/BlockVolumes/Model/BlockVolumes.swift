package import Feature
import StoreSchema

extension Feature {
    /// Disk images in volumes, for clients to attach as loop devices: GlusterD2's `virtblock`.
    package static let blockVolumes = Feature(name: BlockImage.feature, gate: .blockVolumes)
}

extension FeatureGate {
    /// Older programs would delete a volume with images in it.
    static let blockVolumes = FeatureGate("block-volumes", schema: 3)
}

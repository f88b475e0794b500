package import Feature
import StoreSchema
package import Transaction

extension Feature {
    /// Taking volumes over from glusterd.
    package static let glusterdImport = Feature(name: "glusterd-import", gate: .glusterdImport)
}

extension FeatureGate {
    /// gd2-brickd of older versions does not know the step that takes bricks over.
    static let glusterdImport = FeatureGate("glusterd-import", schema: 3)
}

extension StepName {
    package static let adoptBricks = StepName(rawValue: "adopt-bricks")
}

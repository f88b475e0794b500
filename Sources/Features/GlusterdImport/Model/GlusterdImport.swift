package import Feature
import StoreSchema
package import Transaction

extension Feature {
    /// Imports volumes from glusterd.
    package static let glusterdImport = Feature(name: "glusterd-import", gate: .glusterdImport)
}

extension FeatureGate {
    /// Older versions of gd2-brickd do not support the step that adopts bricks.
    static let glusterdImport = FeatureGate("glusterd-import", schema: 3)
}

extension StepName {
    package static let adoptBricks = StepName(rawValue: "adopt-bricks")
}

package import Feature
package import StoreSchema

extension Feature {
    /// Disks and directories on which gd2 creates the bricks of volumes that are requested by size.
    package static let devices = Feature(name: Device.feature, gate: .devices)
}

extension FeatureGate {
    /// Older versions cannot decode a brick that has a `BrickSpace`.
    package static let devices = FeatureGate("devices", schema: 3)
}

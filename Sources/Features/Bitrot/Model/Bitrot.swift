package import Feature
package import StoreSchema

extension Feature {
    /// Detects and reports files whose contents were corrupted on disk.
    package static let bitrot = Feature(
        name: "bitrot", gate: .bitrot, options: BitrotOption.owned,
        daemons: [BitrotDaemon.signer, BitrotDaemon.scrubber])
}

extension FeatureGate {
    /// Older versions of gd2-brickd and gd2-pmap do not start bitrot daemons or serve their
    /// volfiles.
    package static let bitrot = FeatureGate("bitrot", schema: 3)
}

package import Feature
package import StoreSchema

extension Feature {
    /// Files whose content changed without a write are found and reported.
    package static let bitrot = Feature(
        name: "bitrot", gate: .bitrot, options: BitrotOption.owned,
        daemons: [BitrotDaemon.signer, BitrotDaemon.scrubber])
}

extension FeatureGate {
    /// gd2-brickd and gd2-pmap of older versions start no bitrot daemons and serve them nothing.
    package static let bitrot = FeatureGate("bitrot", schema: 3)
}

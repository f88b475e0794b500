public import GlusterModel

/// The options that GD1 sets on every new volume, so that old and new volumes behave alike.
public enum CreateOptions {
    /// GlusterFS's clients and bricks use one of the two: `inet` or `inet6`.
    public static let addressFamily = "transport.address-family"

    public static func options(for layout: SubvolumeLayout) -> [String: String] {
        var options = [
            "storage.fips-mode-rchecksum": "on", addressFamily: "inet",
            "nfs.disable": "on",
        ]
        if case .replicate = layout {
            options["cluster.granular-entry-heal"] = "on"
            options["performance.client-io-threads"] = "off"
        }
        return options
    }

    /// Returns `options` after a layout change. Drops the old layout's defaults unless the user has
    /// changed them, and adds the new layout's defaults.
    public static func options(
        _ options: [String: String], from old: SubvolumeLayout, to new: SubvolumeLayout
    ) -> [String: String] {
        let (before, after) = (self.options(for: old), self.options(for: new))
        return options.filter { after[$0.key] != nil || before[$0.key] != $0.value }
            .merging(after.filter { before[$0.key] == nil }) { present, _ in present }
    }
}

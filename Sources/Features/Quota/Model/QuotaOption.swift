import Feature
package import GlusterModel

/// The volume options that control quota.
package enum QuotaOption {
    package static let enabled = "features.quota"
    package static let objects = "features.inode-quota"

    static let owned = [
        OwnedOption(enabled, command: "quota enable NAME"),
        OwnedOption(objects, command: "quota enable NAME"),
    ]

    package static func isOn(_ volume: Volume) -> Bool { volume.options[enabled] == "on" }
}

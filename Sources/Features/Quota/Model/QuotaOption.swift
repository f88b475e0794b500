import Feature
package import GlusterModel

/// The volume options that control quota.
package enum QuotaOption {
    package static let enabled = "features.quota"
    package static let objects = "features.inode-quota"

    static let owned = [
        OwnedOption(enabled, command: "volume quota NAME enable"),
        OwnedOption(objects, command: "volume quota NAME enable"),
    ]

    package static func isOn(_ volume: Volume) -> Bool { volume.options[enabled] == "on" }
}

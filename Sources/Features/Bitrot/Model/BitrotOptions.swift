import Feature
package import GlusterModel

/// The volume options that control bitrot detection, with glusterd's names and values.
package enum BitrotOption {
    package static let enabled = "features.bitrot"
    package static let scrub = "features.scrub"
    package static let throttle = "features.scrub-throttle"
    package static let frequency = "features.scrub-freq"

    /// Set by `volume bitrot NAME signing-time`.
    package static let expiryTime = "features.expiry-time"

    package static let active = "Active"
    package static let paused = "pause"

    /// glusterd-volgen.c validates none of these, and bit-rot-scrub.c falls back to a default for
    /// an unknown value.
    static let owned = [
        OwnedOption(enabled, command: "volume bitrot NAME enable"),
        OwnedOption(
            scrub, values: [active, paused],
            aliases: ["bit-rot.scrub-state": scrub, "resume": active],
            command: "volume bitrot NAME scrub"),
        OwnedOption(
            throttle, values: ["lazy", "normal", "aggressive"],
            command: "volume bitrot NAME scrub-throttle"),
        OwnedOption(
            frequency, values: ["hourly", "daily", "weekly", "biweekly", "monthly"],
            command: "volume bitrot NAME scrub-frequency"),
    ]

    package static func isOn(_ volume: Volume) -> Bool { volume.options[enabled] == "on" }
}

import Feature
import GlusterModel

/// The options of a volume that steer bitrot detection, by glusterd's names and values.
enum BitrotOption {
    static let enabled = "features.bitrot"
    static let scrub = "features.scrub"
    static let throttle = "features.scrub-throttle"
    static let frequency = "features.scrub-freq"

    /// What `volume bitrot NAME signing-time` sets.
    static let expiryTime = "features.expiry-time"

    static let active = "Active"
    static let paused = "pause"

    /// glusterd-volgen.c checks none of these; bit-rot-scrub.c falls back to a default where it
    /// does not know a value.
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

    /// How long after its last write a file is signed.
    static func settlingSeconds(of volume: Volume) -> Int {
        volume.options[expiryTime].flatMap { Int($0) } ?? 120
    }

    static func isOn(_ volume: Volume) -> Bool { volume.options[enabled] == "on" }

    static func isScrubbed(_ volume: Volume) -> Bool {
        isOn(volume) && volume.options[scrub] != paused
    }

    /// Between two scrubs (bit-rot-scrub.c, `br_fsscan_calculate_timeout`).
    static func scrubSeconds(of volume: Volume) -> Int64 {
        let hours: [String?: Int64] = ["hourly": 1, "daily": 24, "weekly": 168, "monthly": 720]
        return 3_600 * hours[volume.options[frequency], default: 336]
    }
}

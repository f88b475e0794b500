import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import RESTAPI

/// The snapshot limits, and the actions that follow a new snapshot. A volume's own limit is stored
/// under its ID.
enum SnapshotSettings {
    static let hard = "snap-max-hard-limit"
    static let names = [hard, "snap-max-soft-limit", "auto-delete", "activate-on-create"]

    static let routes = [
        API.snapshotConfigSet.change(
            plan: { body, _, core in try await plan(changes(body, core).keys) },
            answer: { body, _, core in
                try await core.setSettings(changes(body, core), Snapshot.feature)
            }),
        API.snapshotConfigReset.change(
            plan: { _, _ in plan(names) },
            answer: { _, core in
                try await core.setSettings(
                    Dictionary(uniqueKeysWithValues: names.map { ($0, nil) }), Snapshot.feature)
            }),
        API.snapshotConfigGet.read { _, core in try await config(of: core.volumes(), core) },
    ]

    static func config(of volumes: [Volume], _ core: any VolumeCore) async throws(GD2Error)
        -> SnapConfig
    {
        let stored = try await core.settings(Snapshot.feature)
        let number = { (key: String) in stored[key].flatMap { Int($0) } }
        var config = SnapConfig()
        for volume in volumes {
            config.volumes["\(volume.name)"] = number("\(volume.id)") ?? config.hardLimit
        }
        config.hardLimit = number(hard) ?? config.hardLimit
        config.softPercent = number("snap-max-soft-limit") ?? config.softPercent
        config.autoDeletes = stored["auto-delete"] == "enable"
        config.activatesOnCreate = stored["activate-on-create"] == "enable"
        return config
    }

    static func changes(_ spec: SnapConfigReq, _ core: any VolumeCore) async throws(GD2Error)
        -> [String: String]
    {
        var changes: [String: String] = [:]
        for (name, text) in spec.settings {
            changes[name.lowercased()] = try value(text, of: name.lowercased())
        }
        guard let name = spec.volume else { return changes }
        guard let limit = changes[hard], changes.count == 1 else {
            throw GD2Error(.invalid, "only \(hard) can be set per volume")
        }
        let volume = try await core.volume(name)
        return ["\(volume.id)": limit]
    }

    static func value(_ text: String, of name: String) throws(GD2Error) -> String {
        guard names.contains(name) else {
            throw GD2Error(
                .invalid,
                "unknown setting \(name); valid settings are \(names.joined(separator: ", "))")
        }
        let word = text.lowercased().filter { !$0.isWhitespace && (name == hard || $0 != "%") }
        guard name.hasSuffix("limit") else {
            if ["enable", "on", "true", "yes"].contains(word) { return "enable" }
            if ["disable", "off", "false", "no"].contains(word) { return "disable" }
            throw GD2Error(.invalid, "\(name) must be \"enable\" or \"disable\", not \"\(text)\"")
        }
        let most = name == hard ? SnapshotCreation.perVolumeMax : 100
        guard let number = Int(word), 1...most ~= number else {
            throw GD2Error(.invalid, "\(name) must be a number from 1 to \(most), not \"\(text)\"")
        }
        return "\(number)"
    }

    private static func plan(_ keys: some Sequence<String>) -> DryRunInfo {
        DryRunInfo(
            changes: keys.sorted().map {
                PendingChange(
                    .set, "snapshots",
                    "snapshot setting \(names.contains($0) ? $0 : hard) would change")
            })
    }

    static let healthCheck = HealthCheck(
        "snapshot limits", codes: ["SNAPSHOTS_MANY"], examine: SnapshotSettings.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let owners = try await core.takenNames(Snapshot.feature).values
        guard !owners.isEmpty else { return [] }
        let volumes = try await core.volumes()
        let config = try await Self.config(of: volumes, core)
        guard !config.autoDeletes else { return [] }
        let counts = Dictionary(owners.map { ($0, 1) }, uniquingKeysWith: +)
        return volumes.compactMap { volume in
            let limits = config.limits(of: "\(volume.name)")
            guard let count = counts[volume.id], count > limits.soft else { return nil }
            return FeatureFinding(
                code: "SNAPSHOTS_MANY", isError: false, volume: volume.name,
                why: "the volume has \(count.counted("snapshot")), and the limit is "
                    + "\(limits.hard) (snap-max-hard-limit)",
                next: "delete the snapshots that you no longer need",
                command: "glustercli snapshot list \(volume.name)")
        }
    }
}

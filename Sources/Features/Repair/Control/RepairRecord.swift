import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// The stored state of automatic repair. It lists no future work: each run plans from the current
/// failures, so nothing remains queued when a node returns.
struct RepairRecord: Sendable {
    /// The acting node's latest observations, for display only.
    struct Status: Hashable, Sendable, Codable {
        var node: PeerID
        var failures: [Failure]
        var stop: Stop?
        /// The error from the last attempt to replace each brick.
        var refusals: [BrickID: String]
    }

    struct Failure: Hashable, Sendable, Codable {
        var name: String
        var cause: String
        var bricks: Int
        /// When its timer started, in Unix seconds.
        var since: Int64
    }

    struct Stop: Hashable, Sendable, Codable {
        var blocker: RebuildBlocker
        /// The most urgent volume that is waiting.
        var volume: VolumeID
    }

    /// A replacement, from just before its request until the new brick has healed.
    struct Rebuild: Hashable, Sendable, Codable {
        var volume: VolumeID
        var old: Brick
        /// Nil until the replacement has been seen in the volume.
        var new: Brick?

        var key: String { RepairRecord.rebuildPrefix + "\(old.id)" }
    }

    static let feature = Feature.repair.name
    static let configKey = "config"
    static let statusKey = "status"
    private static let rebuildPrefix = "rebuild/"

    /// Nil while repair is disabled.
    let config: RepairConfig?
    let status: Status?
    var rebuilds: [Rebuild] = []

    init(_ core: any VolumeCore) async throws(GD2Error) {
        let settings = try await core.settings(Self.feature)
        config = try Self.decode(RepairConfig.self, Self.configKey, in: settings)
        status = try Self.decode(Status.self, Self.statusKey, in: settings)
        for key in settings.keys.sorted() where key.hasPrefix(Self.rebuildPrefix) {
            if let rebuild = try Self.decode(Rebuild.self, key, in: settings) {
                rebuilds.append(rebuild)
            }
        }
    }

    var isIdle: Bool { status == nil && rebuilds.isEmpty }

    /// Runs `change` with the current record under the feature's lock, which is not reentrant.
    /// `repair enable` and `repair disable` take no lock, so that they never wait for a rebuild.
    static func update(_ core: any VolumeCore, _ change: (RepairRecord) async throws -> Void)
        async throws(GD2Error)
    {
        try await core.exclusively(feature) { try await change(RepairRecord(core)) }
    }

    static func store<Value: Codable & Sendable>(
        _ value: Value, as key: String, _ core: any VolumeCore
    ) async throws(GD2Error) {
        try await table(Value.self).set(key, value, core)
    }

    static func remove(_ keys: [String], _ core: any VolumeCore) async throws(GD2Error) {
        for key in keys { try await core.setSettings([key: nil], feature) }
    }

    private static func decode<Value: Codable & Sendable>(
        _ type: Value.Type, _ key: String, in settings: [String: String]
    ) throws(GD2Error) -> Value? {
        guard let text = settings[key] else { return nil }
        return try table(type).decode(text, at: key)
    }

    private static func table<Value: Codable & Sendable>(_: Value.Type) -> RecordTable<Value> {
        RecordTable(feature, advice: "run glustercli repair disable, then glustercli repair enable")
    }
}

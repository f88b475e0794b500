import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import VolumeOptions

/// glusterd's cluster options and option groups. If the nodes differ, the first node by name wins.
struct ClusterSettings {
    private let cluster: ClusterCheck
    private var options: [String: String] = [:]
    private var groups: [String: [String: String]] = [:]
    /// The reason for each option that cannot be imported.
    private(set) var refusedOptions: [String: String] = [:]
    private var refusedGroups: [String: String] = [:]

    /// Options that are imported with a volume, have a finding of their own, or only tune glusterd.
    private static let handled = Set(SnapshotSettings.names).union([
        "global-option-version", "snap-activate-on-create", SharedStorage.optionKey,
        "cluster.brick-multiplex", "cluster.op-version", "glusterd.vol_count_per_thread",
        "cluster.brick-graceful-cleanup", "nfs-ganesha",
    ])
    /// glusterd-op-sm.c, `valid_all_vol_opts`.
    private static let defaults = [
        "cluster.daemon-log-level": "INFO", "cluster.localtime-logging": "disable",
        "cluster.max-bricks-per-process": "250",
    ]

    init(_ cluster: ClusterCheck) {
        self.cluster = cluster
        for (_, record) in cluster.nodes.records.sorted(by: { $0.key < $1.key }) {
            options.merge(record.options) { first, _ in first }
            groups.merge(record.groups ?? [:]) { first, _ in first }
        }
        options = options.filter {
            !Self.handled.contains($0.key) && Self.defaults[$0.key] != $0.value
        }
    }

    /// Imports the settings before the first volume. A later run would restore settings that the
    /// administrator has removed since.
    static func bringOnce(_ cluster: ClusterCheck, for call: RouteCall) async throws(GD2Error) {
        guard try await cluster.core.volumes().allSatisfy({ $0.head.credentials == nil }) else {
            return
        }
        var settings = ClusterSettings(cluster)
        try await settings.bring(for: call)
    }

    /// Stores the settings that gd2 accepts. If `call` is nil, only validates them.
    mutating func bring(for call: RouteCall?) async throws(GD2Error) {
        for (key, value) in options {
            do { try await cluster.core.addClusterOption(key, value, for: call) } catch {
                refusedOptions[key] = try Self.refusal(error)
            }
        }
        for (name, values) in groups {
            do { try await cluster.core.addOptionGroup(name, values, for: call) } catch {
                refusedGroups[name] = try Self.refusal(error)
            }
        }
    }

    /// Returns why a node's group file is not imported, or nil if it is imported.
    func refusal(ofGroup name: String, on node: String) -> String? {
        guard OptionGroup.builtIn(named: name) == nil else {
            return "the file differs from gd2's built-in group with this name"
        }
        guard let own = cluster.nodes.records[node]?.groups?[name] else {
            return "the file is unreadable or too large, or the node runs an older version of gd2"
        }
        return own == groups[name]
            ? refusedGroups[name] : "another node has a different group with this name"
    }

    /// Rethrows an error that a retry may resolve.
    private static func refusal(_ error: GD2Error) throws(GD2Error) -> String {
        guard [.invalid, .notFound, .conflict, .tooLarge].contains(error.code) else { throw error }
        return error.message
    }
}

import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// The stored state of a rollout. Each node's phase is in its peer record, which all nodes cache,
/// so the store is not queried unless a rollout is in progress.
struct RolloutRecord: Sendable {
    static let feature = Feature.rollout.name

    let settings: [String: String]
    /// Sorted by name.
    let peers: [Peer]

    /// An unfinished rollout from an earlier epoch reads as failed, until it is resumed or stopped.
    init(_ core: any VolumeCore) async throws(GD2Error) {
        let restored = try await core.restoredSettings(Self.feature)
        var settings = try await core.settings(Self.feature)
        let peers = try await Self.order(core)
        let failed = RolloutInfo.State.failed.rawValue
        if restored.contains("state"), settings["state"] != failed, Self.current(of: peers) != nil {
            settings["state"] = failed
            settings["obstacle"] =
                "the store (etcd) was restored, recovered or moved after the rollout started; "
                + "run glustercli rollout resume or glustercli rollout stop"
        }
        self.settings = settings
        self.peers = peers
    }

    static func order(_ core: any VolumeCore) async throws(GD2Error) -> [Peer] {
        try await core.peers().values.filter { !$0.isWitness }.sorted {
            ($0.name, $0.id) < ($1.name, $1.id)
        }
    }

    /// Returns the node that is being upgraded, or else the next one.
    static func current(of peers: [Peer]) -> Peer? {
        peers.first { ![nil, .waiting].contains($0.rolloutPhase) }
            ?? peers.first { $0.rolloutPhase != nil }
    }

    var state: RolloutInfo.State {
        let stored = settings["state"].flatMap(RolloutInfo.State.init) ?? .none
        return stored != .none && stored != .stopped && Self.current(of: peers) == nil
            ? .done : stored
    }

    /// Identifies a run of the upgrade program. The program runs again only for a new attempt.
    var attempt: String { settings["attempt"] ?? "" }

    var info: RolloutInfo {
        let nodes = peers.compactMap { peer -> RolloutInfo.Node? in
            let version = settings[Self.versionKey(peer)]
            guard let phase = peer.rolloutPhase ?? (version == nil ? nil : .done) else {
                return nil
            }
            return RolloutInfo.Node(name: peer.name, phase: phase, version: version)
        }
        let isOver = Self.current(of: peers) == nil
        return RolloutInfo(
            state: state, obstacle: isOver ? nil : settings["obstacle"], nodes: nodes)
    }

    static func versionKey(_ peer: Peer) -> String { "version/\(peer.id)" }

    /// `blocker` replaces the previous value.
    static func set(
        _ state: RolloutInfo.State, blocker: String? = nil, isNewAttempt: Bool = false,
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        var changes: [String: String?] = ["state": state.rawValue, "obstacle": blocker]
        if isNewAttempt { changes["attempt"] = "\(UInt64.random(in: 0...(.max)))" }
        try await core.setSettings(changes, feature)
    }
}

extension Peer {
    /// Nil if the node is done or is not part of a rollout.
    var rolloutPhase: RolloutInfo.Phase? {
        get { metadata["_rollout"].flatMap(RolloutInfo.Phase.init) }
        set { metadata["_rollout"] = newValue?.rawValue }
    }
}

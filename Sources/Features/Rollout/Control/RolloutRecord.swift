import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// A roll-out as the store has it. Each node's phase is in its own record, which all nodes have at
/// hand, so that nobody asks the store while none is under way.
struct RolloutRecord: Sendable {
    static let feature = Feature.rollout.name

    let settings: [String: String]
    /// By name.
    let peers: [Peer]

    init(_ core: any VolumeCore) async throws(GD2Error) {
        settings = try await core.settings(Self.feature)
        peers = try await Self.order(core)
    }

    static func order(_ core: any VolumeCore) async throws(GD2Error) -> [Peer] {
        try await core.peers().values.filter { !$0.isWitness }.sorted {
            ($0.name, $0.id) < ($1.name, $1.id)
        }
    }

    /// The node whose turn it is, or comes next.
    static func current(of peers: [Peer]) -> Peer? {
        peers.first { ![nil, .waiting].contains($0.rolloutPhase) }
            ?? peers.first { $0.rolloutPhase != nil }
    }

    var state: RolloutInfo.State {
        let stored = settings["state"].flatMap(RolloutInfo.State.init) ?? .none
        return stored != .none && stored != .stopped && Self.current(of: peers) == nil
            ? .done : stored
    }

    /// Names the runs of the upgrade program. Only a new one runs it again.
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

    /// `obstacle` replaces the last one.
    static func set(
        _ state: RolloutInfo.State, obstacle: String? = nil, isNewAttempt: Bool = false,
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        var changes: [String: String?] = ["state": state.rawValue, "obstacle": obstacle]
        if isNewAttempt { changes["attempt"] = "\(UInt64.random(in: 0...(.max)))" }
        try await core.setSettings(changes, feature)
    }
}

extension Peer {
    /// Nil: it is done, or has no part in a roll-out.
    var rolloutPhase: RolloutInfo.Phase? {
        get { metadata["_rollout"].flatMap(RolloutInfo.Phase.init) }
        set { metadata["_rollout"] = newValue?.rawValue }
    }
}

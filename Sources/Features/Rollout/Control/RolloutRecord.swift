import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// The stored state of a rollout. Each node's phase is in its peer record, which all nodes cache,
/// so the store is not queried unless a rollout is in progress.
struct RolloutRecord: Sendable {
    static let feature = Feature.rollout.name
    private static let states = RecordTable<RolloutInfo.State>(feature, isPlainText: true)
    private static let texts = RecordTable<String>(feature, isPlainText: true)

    private let storedState: RolloutInfo.State
    private let settings: [String: String]
    /// Sorted by name.
    let peers: [Peer]

    /// An unfinished rollout from an earlier epoch reads as failed, until it is resumed or stopped.
    init(_ core: any VolumeCore) async throws(GD2Error) {
        let restored = try await core.restoredSettings(Self.feature)
        var settings = try await Self.texts.all(core)
        let peers = try await Self.order(core)
        var state = RolloutInfo.State.none
        if let text = settings["state"] { state = try Self.states.decode(text, at: "state") }
        if restored.contains("state"), state != .failed, Self.current(of: peers) != nil {
            state = .failed
            settings["obstacle"] =
                "the store (etcd) was restored, recovered or moved after the rollout started; "
                + "run glustercli rollout resume or glustercli rollout stop"
        }
        storedState = state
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
        storedState != .none && storedState != .stopped && Self.current(of: peers) == nil
            ? .done : storedState
    }

    var blocker: String? { settings["obstacle"] }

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
            state: state, obstacle: isOver ? nil : blocker, nodes: nodes)
    }

    private static func versionKey(_ peer: Peer) -> String { "version/\(peer.id)" }

    /// Runs `body` under the feature's lock, unless the rollout has failed or a new attempt has
    /// begun since this record was read. `body` receives the current record.
    func update(_ core: any VolumeCore, _ body: (RolloutRecord) async throws -> Void)
        async throws(GD2Error)
    {
        try await core.exclusively(Self.feature) {
            let current = try await RolloutRecord(core)
            if current.attempt == attempt, current.state != .failed { try await body(current) }
        }
    }

    // MARK: Writes, which need the feature's lock

    static func setBlocker(_ blocker: String?, _ core: any VolumeCore) async throws(GD2Error) {
        try await texts.set("obstacle", blocker, core)
    }

    static func setVersion(_ version: String, of peer: Peer, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        try await texts.set(versionKey(peer), version, core)
    }

    func removeVersions(_ core: any VolumeCore) async throws(GD2Error) {
        for key in settings.keys where key.hasPrefix("version/") {
            try await Self.texts.set(key, nil, core)
        }
    }

    /// `blocker` replaces the previous value.
    static func set(
        _ state: RolloutInfo.State, blocker: String? = nil, isNewAttempt: Bool = false,
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        let text = try states.encode(state, at: "state")
        var changes: [String: String?] = ["state": text, "obstacle": blocker]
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

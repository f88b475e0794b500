public import GD2Error
public import GlusterModel
public import Placement
public import RESTAPI
public import StoreSchema
public import Transaction

/// The operations that gd2-rest provides to a feature's routes.
public protocol VolumeCore: Sendable {
    /// Finds a volume by name or ID. Throws `notFound`.
    func volume(_ name: String) async throws(GD2Error) -> Volume
    func volumes() async throws(GD2Error) -> [Volume]
    /// The started ``volumes()``. Periodic tasks prefer this list, because stopped volumes do not
    /// add to its cost.
    func startedVolumes() async throws(GD2Error) -> [Volume]
    /// Finds the volume's bricks by host and path. Throws `notFound`.
    func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick]
    /// All nodes of the cluster.
    func allPeers() async throws(GD2Error) -> Set<PeerID>
    /// Whether the store itself has no record of the node. ``allPeers()`` also omits a node that
    /// has just joined, or whose record is damaged.
    func hasLeft(_ peer: PeerID) async throws(GD2Error) -> Bool
    /// The records of all nodes.
    func peers() async throws(GD2Error) -> [PeerID: Peer]
    /// Finds a node by name or address. `localhost` is the node that received the request. Throws
    /// `notFound`.
    func peer(_ name: String) async throws(GD2Error) -> Peer
    /// Whether the node responds to probes. Throws if that is unknown.
    func isReachable(_ peer: Peer) async throws(GD2Error) -> Bool
    /// Adds a machine to the cluster. It takes over the ID of `old`, and starts in maintenance.
    func join(_ request: PeerAddReq, replacing old: Peer?) async throws(GD2Error) -> PeerID
    func planJoin(_ request: PeerAddReq, replacing old: Peer?) async throws(GD2Error) -> DryRunInfo
    /// Throws if the node could not be removed after its bricks have been replaced.
    func planReplacement(of peer: Peer, force: Bool) async throws(GD2Error) -> DryRunInfo
    func removePeer(_ peer: PeerID, force: Bool) async throws(GD2Error)
    /// Like ``effects(of:)``. With `force`, blockers become losses.
    func effects(of kind: NodeChangeKind, on peer: Peer, force: Bool) async throws(GD2Error)
        -> DryRunInfo
    /// Applies `change` to the peer's metadata and stores the result.
    func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error)
    /// Throws, with the reason, if stopping the node now would disrupt clients or the store.
    func checkMaintenance(of peer: Peer) async throws(GD2Error)
    /// Works like the maintenance routes without `force`. Returns when the bricks have stopped or
    /// started.
    func setMaintenance(_ isOn: Bool, of peer: Peer) async throws(GD2Error)
    /// Runs `body` under the feature's cluster-wide lock. Throws `conflict` if waiting for the lock
    /// times out. Once the lock has expired, `body` can no longer write settings or records.
    func exclusively<Value: Sendable>(_ feature: String, _ body: () async throws -> Value)
        async throws(GD2Error) -> Value
    /// The name of a peer for messages, or its ID if the name is unknown.
    func peerName(_ peer: PeerID) -> String
    /// Returns `HOST:PATH` with the `host` of `BrickInfo`, for JSON fields that identify a brick.
    func place(of brick: Brick) -> String
    /// Throws, naming the nodes to upgrade, while `gate` is closed. The feature's own gate is
    /// checked automatically before each change.
    func require(_ gate: FeatureGate) async throws(GD2Error)
    /// Throws if the volume is outside the caller's scope.
    func requireGrant(for volume: Volume) throws(GD2Error)
    /// Sets options atomically, including those that the feature owns. Nil resets an option. Values
    /// are validated as in `volume set`.
    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error)
    /// Whether this build would set `options` on `volume` before its first start.
    func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions
    /// Sets a cluster option that is not set yet. Throws `conflict` if the option has another
    /// value. If `call` is nil, only validates the change.
    func addClusterOption(_ key: String, _ value: String, for call: RouteCall?)
        async throws(GD2Error)
    /// Creates an option group, like ``addClusterOption(_:_:for:)``.
    func addOptionGroup(_ name: String, _ values: [String: String], for call: RouteCall?)
        async throws(GD2Error)
    /// Creates a volume, as the create route does.
    func create(_ request: VolCreateReq, for call: RouteCall) async throws(GD2Error) -> Volume
    /// Stops the volume and deletes it, unless a dependent blocks the deletion.
    func discard(_ volume: Volume, for call: RouteCall) async throws(GD2Error)
    /// Creates a volume from existing bricks. `step` takes them over on each node, and receives
    /// that node's bricks and `input`.
    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error)
    /// Writes a volume's definition to the store, either creating the volume or replacing an
    /// outdated definition. Only the nodes in `present` take part. If `call` is nil, only validates
    /// the change.
    func attach(_ volume: Volume, on present: Set<PeerID>, fence: [String]?, for call: RouteCall?)
        async throws(GD2Error)
    /// The reverse of `adopt`: removes a volume, even a started one, and leaves its bricks
    /// unchanged. Then runs `steps`.
    func release(_ volume: Volume, then steps: [Step], for call: RouteCall) async throws(GD2Error)
    /// Starts or stops the volume and waits for its nodes. Starting also retries failed bricks.
    func setStarted(_ isStarted: Bool, _ volume: Volume, for call: RouteCall) async throws(GD2Error)
    /// Works like the replace-brick route, with the same checks. Returns when the new brick is
    /// online.
    func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    /// The dry run of ``replaceBrick(_:of:for:)``.
    func planBrickReplacement(_ request: ReplaceBrickReq, of volume: Volume)
        async throws(GD2Error) -> DryRunInfo
    /// Works like `reset-brick commit`, with the same checks.
    func resetBrick(_ request: ResetBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    /// The dry run of ``resetBrick(_:of:for:)``.
    func planBrickReset(_ request: ResetBrickReq, of volume: Volume) async throws(GD2Error)
        -> DryRunInfo
    /// Adds a brick that will replace the old brick in `request` (``SpaceRequest``).
    func addSuccessor(_ request: ReplaceBrickReq, to volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    /// Takes the next step in removing a brick from a distribute volume: starts migrating its
    /// files, or removes the brick once they are migrated. Does not wait for the migration.
    func retire(_ brick: Brick, of volume: Volume, for call: RouteCall) async throws(GD2Error)
    /// Bricks that an unfinished change has removed from their volumes. Call this after
    /// ``volumes()`` so that no brick is missed.
    func departedBricks() async -> [DepartedBrick]
    /// The feature's cluster-wide settings.
    func settings(_ feature: String) async throws(GD2Error) -> [String: String]
    /// The keys of the settings that were last written in an earlier epoch of the store. Work that
    /// they describe may have finished or been cancelled since, so only a user may resume it.
    func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String>
    /// Changes several settings at once. Nil removes a setting.
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error)
    /// Gives the daemons of a kind a new task, or changes the current one, and waits for the
    /// volume's nodes to apply it. Throws `conflict` if `volume` is outdated. `events` are stored
    /// with the change, and get the volume's name and ID.
    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error)
    /// Records standalone events. If `volume` is given, they carry its name and ID.
    func emit(_ events: [FeatureEvent], of volume: Volume?) async throws(GD2Error)
    /// The IDs of the volume's bricks that were last reported as online by a node that is still
    /// alive. Queries no node.
    func reportedOnline(of volume: Volume) -> Set<BrickID>
    /// True during an overload of the store and shortly afterwards. Healthy nodes can seem down
    /// then, so a task must not move their work or replace their bricks.
    var holdsFailover: Bool { get }
    /// True if the task's job recorded that all nodes finished. False once the job has expired.
    func hasFinished(_ task: VolumeTask) -> Bool
    /// Removes the bricks from ``VolumeHead/unhealed``. Throws `conflict` if `volume` is outdated.
    func markHealed(_ bricks: Set<Int>, of volume: Volume) async throws(GD2Error)
    /// Creates a job that tracks work already in progress. `object` is, for example, `peer/h1`.
    @discardableResult func follow(
        _ workflow: Workflow, _ subject: String, object: String, parts: Int, for call: RouteCall
    ) async throws(GD2Error) -> JobID
    /// The feature's records for the volume, under keys that the feature chooses.
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    /// Changes the feature's records. Nil removes a record, and all are deleted with the volume. A
    /// large change is written in batches, so a failure may leave it partly applied.
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error)
    /// Runs a transaction with the volume locked. Throws `conflict` if `volume` is outdated or a
    /// name is already taken.
    func execute(
        _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error)

    /// The names that volumes have taken (``FeatureChange/taken``), with their volumes.
    func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID]

    /// The holders of this kind of role (``ControlPart/roles``), in the order of their demands.
    /// `next` is a volume that is about to be stored.
    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    /// The planner's choice of nodes for light work that belongs to no volume.
    func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID]

    /// Throws the first refusal. Otherwise returns a change to `KIND/NAME` for each affected
    /// dependent. If many of a kind are affected, one change to `KIND/*` stands for the rest.
    func effects(of change: PlannedChange) async throws(GD2Error) -> DryRunInfo
    /// Emits a `dependent.lost` event for each lost object in `plan`, and logs a failure. Call this
    /// after the change has succeeded.
    func reportLosses(in plan: DryRunInfo, of volume: Volume?) async
    /// Lists what uses the device, for display.
    func dependents(of device: DeviceUse) async throws(GD2Error) -> [DependentInfo]

    /// Returns the volume as the API presents it.
    func info(of volume: Volume) async throws(GD2Error) -> VolumeInfo

    /// Calls all `peers` in parallel. If a node's version does not support the call, the error
    /// names the program to upgrade. Prefer ``query(_:_:on:)`` and ``perform(_:_:on:)``.
    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>]
}

/// Options that were checked, by key.
public struct CheckedOptions: Hashable, Sendable {
    /// Keys and values as they are stored.
    public var accepted: [String: String] = [:]
    /// The reason for each option that cannot be set.
    public var refused: [String: String] = [:]

    public init() {}
}

extension VolumeCore {
    public func hasLeft(_ peer: PeerID) async throws(GD2Error) -> Bool {
        try await !allPeers().contains(peer)
    }

    /// Returns `NODE:PATH`, for messages.
    public func name(of brick: Brick) -> String { "\(peerName(brick.peer)):\(brick.path)" }

    /// Returns the volume if it is started, for operations that need its processes.
    public func startedVolume(_ name: String) async throws(GD2Error) -> Volume {
        let volume = try await self.volume(name)
        guard volume.head.state == .started else {
            throw GD2Error(
                .invalid,
                "volume \(volume.name) is not started; run glustercli volume start \(volume.name)")
        }
        return volume
    }
}

/// The request that a feature's route handles.
public struct RouteCall: Sendable {
    /// The caller's user name or address.
    public var caller: String
    /// The path parameters in braces. `path` holds the text that matched `**`.
    public var parameters: [String: String]
    /// The query string parameters.
    public var query: [String: String]
    /// False if the caller has a lesser role. gd2's own calls count as an admin's.
    public var isAdmin = true

    public init(caller: String, parameters: [String: String], query: [String: String] = [:]) {
        self.caller = caller
        self.parameters = parameters
        self.query = query
    }

    /// The `{volume}` path parameter.
    public var volume: String { parameters["volume"] ?? "" }
}

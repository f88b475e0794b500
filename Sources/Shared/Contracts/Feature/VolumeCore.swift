public import GD2Error
public import GlusterModel
public import Placement
public import RESTAPI
public import StoreSchema
public import Transaction

/// What gd2-rest offers to the routes of a feature.
public protocol VolumeCore: Sendable {
    /// By name or id. Throws `notFound`.
    func volume(_ name: String) async throws(GD2Error) -> Volume
    func volumes() async throws(GD2Error) -> [Volume]
    /// Bricks that the volume has, by host and path. Throws `notFound`.
    func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick]
    /// All nodes of the cluster.
    func allPeers() async throws(GD2Error) -> Set<PeerID>
    /// Their records.
    func peers() async throws(GD2Error) -> [PeerID: Peer]
    /// By any name or address; `localhost` is the node that was asked. Throws `notFound`.
    func peer(_ name: String) async throws(GD2Error) -> Peer
    /// Stores what `change` does to the peer's metadata.
    func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error)
    /// Throws, with the reason, if clients or the store would miss the peer now.
    func checkMaintenance(of peer: Peer) async throws(GD2Error)
    /// As its routes do without `force`. Returns when the bricks have followed.
    func setMaintenance(_ isOn: Bool, of peer: Peer) async throws(GD2Error)
    /// Runs `body` while no other node runs one for this feature. It waits for its turn for a
    /// while, and then throws `conflict`.
    func exclusively<Value: Sendable>(_ feature: String, _ body: () async throws -> Value)
        async throws(GD2Error) -> Value
    /// The name of a peer for messages; its id where it is not known.
    func peerName(_ peer: PeerID) -> String
    /// `HOST:PATH`, as `volume info` names the brick.
    func place(of brick: Brick) -> String
    /// Throws, naming the nodes to upgrade, while `gate` is closed. For the feature's own gate this
    /// is done before each change.
    func require(_ gate: FeatureGate) async throws(GD2Error)
    /// Throws if the volume is outside the caller's scope.
    func requireGrant(for volume: Volume) throws(GD2Error)
    /// Sets options, also those that the feature owns; nil resets one. All are set or none. Values
    /// are checked as `volume set` does.
    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error)
    /// Whether this build would set `options` on `volume` before its first start.
    func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions
    /// As its route does.
    func create(_ request: VolCreateReq, for call: RouteCall) async throws(GD2Error) -> Volume
    /// Stops the volume and deletes it, unless a feature objects.
    func discard(_ volume: Volume, for call: RouteCall) async throws(GD2Error)
    /// Makes a volume that has its bricks already. The step of that name takes them over; it gets
    /// those of its node, and `input`.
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
    /// Starts the volume, also bricks that gave up, or stops it, and waits for its nodes.
    func setStarted(_ isStarted: Bool, _ volume: Volume, for call: RouteCall) async throws(GD2Error)
    /// As its route does, with the same checks. Returns when the new brick is online.
    func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    /// Adds a brick that is to take the place of the request's old one (``SpaceWish``).
    func addSuccessor(_ request: ReplaceBrickReq, to volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    /// Takes the next step to remove a brick of a distribute volume: has its files moved to the
    /// others, or removes it once they are. It does not wait for them.
    func retire(_ brick: Brick, of volume: Volume, for call: RouteCall) async throws(GD2Error)
    /// Bricks that have left their volumes in a change that has not ended. Call it after
    /// ``volumes()``, and no brick is missed.
    func departedBricks() async -> [DepartedBrick]
    /// What the feature keeps for the whole cluster.
    func settings(_ feature: String) async throws(GD2Error) -> [String: String]
    /// Changes a few of them at once; nil removes one.
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error)
    /// Gives the daemons of a kind a new task, or changes the present one, and waits until the
    /// volume's nodes follow. Throws `conflict` when `volume` is no longer as it is in the store.
    /// `events` are stored with the change, and get the volume's name and ID.
    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error)
    /// Removes the bricks from ``VolumeHead/unhealed``. Throws `conflict` if `volume` is outdated.
    func markHealed(_ bricks: Set<Int>, of volume: Volume) async throws(GD2Error)
    /// Makes a job for work that has begun, and has so many parts. `object`: `peer/h1`.
    func follow(
        _ workflow: Workflow, _ subject: String, object: String, parts: Int, for call: RouteCall
    ) async throws(GD2Error)
    /// What the feature keeps of the volume, by the keys that it chose.
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    /// Changes that; nil removes a record. They go with the volume. Many are written in several
    /// parts, so that a failure may leave some of them.
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error)
    /// Carries out a transaction on the volume, which others cannot change meanwhile. Throws
    /// `conflict` when `volume` is no longer as it is in the store, or a name is taken.
    func carryOut(
        _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error)

    /// The names that volumes have taken (``FeatureChange/taken``), with their volumes.
    func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID]

    /// The holders of this kind of role (``ControlPart/roles``), in the order of their demands.
    /// `next`: a volume as it is about to be stored.
    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    /// The planner's choice of nodes for light work that belongs to no volume.
    func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID]

    /// As routes show a volume.
    func info(of volume: Volume) async throws(GD2Error) -> VolumeInfo

    /// Calls all `peers` in parallel. If a node's version does not support the call, the error
    /// names the program to upgrade. Prefer ``query(_:_:on:)`` and ``perform(_:_:on:)``.
    func send<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>]
}

/// Options that were checked, by key.
public struct CheckedOptions: Hashable, Sendable {
    /// Keys and values as they are stored.
    public var accepted: [String: String] = [:]
    /// Why the others cannot be set.
    public var refused: [String: String] = [:]

    public init() {}
}

extension VolumeCore {
    /// For what only the processes of a volume can do or tell.
    public func startedVolume(_ name: String) async throws(GD2Error) -> Volume {
        let volume = try await self.volume(name)
        guard volume.head.state == .started else {
            throw GD2Error(
                .invalid,
                "volume \(volume.name) is not started: glustercli volume start \(volume.name)")
        }
        return volume
    }
}

/// The request that a feature's route answers.
public struct RouteCall: Sendable {
    /// Who asks: a user or an address.
    public var caller: String
    /// The parts of the path in braces; `path` is what stands in the place of `**`.
    public var parameters: [String: String]
    /// What follows the path's `?`.
    public var query: [String: String]

    public init(caller: String, parameters: [String: String], query: [String: String] = [:]) {
        self.caller = caller
        self.parameters = parameters
        self.query = query
    }

    /// Of the path's `{volume}`.
    public var volume: String { parameters["volume"] ?? "" }
}

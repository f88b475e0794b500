public import Feature
public import GD2Error
public import GlusterModel
public import Placement
public import RESTAPI
public import StoreSchema
public import Transaction

/// A fake cluster in which transactions have no effect. A test implements the methods that it needs
/// and inherits defaults for the rest.
public protocol QuietCore: VolumeCore {}

extension QuietCore {
    public func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick] { [] }
    public func emit(_ events: [FeatureEvent], of volume: Volume?) async throws(GD2Error) {}
    public func effects(of change: PlannedChange) async throws(GD2Error) -> DryRunInfo {
        DryRunInfo(changes: [])
    }
    public func isReachable(_ peer: Peer) async throws(GD2Error) -> Bool { true }
    public func join(_ request: PeerAddReq, replacing old: Peer?) async throws(GD2Error) -> PeerID {
        old?.id ?? PeerID(high: 0, low: 0)
    }
    public func planJoin(_ request: PeerAddReq, replacing old: Peer?) async throws(GD2Error)
        -> DryRunInfo
    { DryRunInfo(changes: []) }
    public func planReplacement(of peer: Peer, force: Bool) async throws(GD2Error) -> DryRunInfo {
        DryRunInfo(changes: [])
    }
    public func removePeer(_ peer: PeerID, force: Bool) async throws(GD2Error) {}
    public func effects(of kind: NodeChangeKind, on peer: Peer, force: Bool) async throws(GD2Error)
        -> DryRunInfo
    { DryRunInfo(changes: []) }
    public func reportLosses(in plan: DryRunInfo, of volume: Volume?) async {}
    public func dependents(of device: DeviceUse) async throws(GD2Error) -> [DependentInfo] { [] }
    public func reportedOnline(of volume: Volume) -> Set<BrickID> {
        Set(volume.topology.allBricks.filter(volume.isUp).map(\.id))
    }
    public func require(_ gate: FeatureGate) async throws(GD2Error) {}
    public func requireGrant(for volume: Volume) throws(GD2Error) {}
    public func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions {
        CheckedOptions()
    }
    public func addClusterOption(_ key: String, _ value: String, for call: RouteCall?)
        async throws(GD2Error)
    {}
    public func addOptionGroup(_ name: String, _ values: [String: String], for call: RouteCall?)
        async throws(GD2Error)
    {}
    public func create(_ request: VolCreateReq, for call: RouteCall) async throws(GD2Error)
        -> Volume
    { throw GD2Error(.unavailable, "this cluster makes no volumes") }
    public func follow(
        _ workflow: Workflow, _ subject: String, object: String, parts: Int, for call: RouteCall
    ) async throws(GD2Error) -> JobID { JobID(high: 0, low: 1) }
    public func discard(_ volume: Volume, for call: RouteCall) async throws(GD2Error) {}
    public func checkMaintenance(of peer: Peer) async throws(GD2Error) {}
    public func setMaintenance(_ isOn: Bool, of peer: Peer) async throws(GD2Error) {}
    public func exclusively<Value: Sendable>(_ feature: String, _ body: () async throws -> Value)
        async throws(GD2Error) -> Value
    {
        do { return try await body() } catch {
            throw error as? GD2Error ?? GD2Error(.internal, "\(error)")
        }
    }
    public func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error) {}
    public func attach(
        _ volume: Volume, on present: Set<PeerID>, fence: [String]?, for call: RouteCall?
    ) async throws(GD2Error) {}
    public func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {}
    public func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) {}
    public func hasFinished(_ task: VolumeTask) -> Bool { false }
    public func markHealed(_ bricks: Set<Int>, of volume: Volume) async throws(GD2Error) {}
    public func execute(
        _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {}
    public func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID] { [:] }
    public func info(of volume: Volume) async throws(GD2Error) -> VolumeInfo {
        VolumeInfo(
            id: "\(volume.id)", name: "\(volume.name)", type: .replicate, state: .created,
            subvols: [])
    }
    public func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    { [:] }
    public func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID] {
        RolePlanner().workers(count, among: peers)
    }
    public func peers() async throws(GD2Error) -> [PeerID: Peer] { [:] }
    public func peer(_ name: String) async throws(GD2Error) -> Peer {
        let all = try await peers().values
        guard let peer = all.first(where: { $0.name == name || "\($0.id)" == name }) else {
            throw GD2Error(.notFound, "there is no peer \(name)")
        }
        return peer
    }
    public func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error) {}
    public func release(_ volume: Volume, then steps: [Step], for call: RouteCall)
        async throws(GD2Error)
    {}
    public func setStarted(_ isStarted: Bool, _ volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {}
    public func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {}
    public func planBrickReplacement(_ request: ReplaceBrickReq, of volume: Volume)
        async throws(GD2Error) -> DryRunInfo
    { DryRunInfo(changes: []) }
    public func resetBrick(_ request: ResetBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {}
    public func planBrickReset(_ request: ResetBrickReq, of volume: Volume) async throws(GD2Error)
        -> DryRunInfo
    { DryRunInfo(changes: []) }
    public func addSuccessor(_ request: ReplaceBrickReq, to volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {}
    public func retire(_ brick: Brick, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {}
    public func departedBricks() async -> [DepartedBrick] { [] }
    public func settings(_ feature: String) async throws(GD2Error) -> [String: String] { [:] }
    public func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String> { [] }
    public func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error)
    {}
}

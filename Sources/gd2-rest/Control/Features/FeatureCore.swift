import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeOptions

/// The implementation of `VolumeCore` that feature routes use.
struct FeatureCore: VolumeCore {
    let features: [ControlPart]
    let transactions: VolumeTransactions
    let options: OptionChanges
    let nodes: NodeBricks
    let planner: ClusterRoles
    /// The timeout for a query to a node.
    var callTimeout = Limits.callTimeout
    /// A feature sees only the volumes that this grant covers.
    var grant = Grant.everything
    /// True for changes, because their checks must not skip a volume with unreadable records.
    var needsAllVolumes = false
    /// The result of ``volumes()``, if several checks share one list.
    var listedVolumes: [Volume]?
    private let sorted = SortedVolumes()

    init(
        _ features: [ControlPart], _ transactions: VolumeTransactions, tables: InstalledOptionTable,
        nodes: NodeBricks
    ) {
        self.features = features
        self.transactions = transactions
        self.nodes = nodes
        options = OptionChanges(cluster: transactions.cluster, tables: tables)
        planner = ClusterRoles(
            features, overload: transactions.cluster.changeGate.overload,
            jobs: transactions.jobs.reader.records)
    }

    var cluster: ClusterAccess { transactions.cluster }

    func limited(to grant: Grant, isChange: Bool = false) -> FeatureCore {
        var core = self
        core.grant = grant
        core.needsAllVolumes = isChange
        return core
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume {
        let volume = try await Self.failing { try cluster.volume(name, in: cluster.current()) }
        try requireGrant(for: volume)
        return volume
    }

    func volumes() async throws(GD2Error) -> [Volume] {
        if let listedVolumes { return listedVolumes }
        return try await list(onlyStarted: false)
    }

    func startedVolumes() async throws(GD2Error) -> [Volume] { try await list(onlyStarted: true) }

    private func list(onlyStarted: Bool) async throws(GD2Error) -> [Volume] {
        try await Self.failing {
            let state = try cluster.current()
            if needsAllVolumes { try state.requireAllVolumes(to: "make this change") }
            let all: [Volume] = sorted.list(in: state, onlyStarted: onlyStarted)
            return grant.volumes == nil ? all : all.filter { grant.covers("\($0.name)") }
        }
    }

    func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick] {
        try await Self.failing {
            let state = try cluster.current()
            let ids = await cluster.local.names.ids(of: places.map(\.peerid), state)
            return try places.map { place in
                try state.brick(
                    ids[place.peerid]?.description ?? place.peerid, place.path, of: volume)
            }
        }
    }

    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        try await Self.failing { Set(try cluster.current().peers.keys) }
    }

    func hasLeft(_ peer: PeerID) async throws(GD2Error) -> Bool {
        try await Self.failing { try await cluster.store.get(cluster.keys().peer(peer)) == nil }
    }

    func peers() async throws(GD2Error) -> [PeerID: Peer] {
        try await Self.failing { try cluster.current().peers }
    }

    func peer(_ name: String) async throws(GD2Error) -> Peer {
        try await Self.failing { try await cluster.local.names.peer(name, in: cluster.current()) }
    }

    func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error) {
        var wanted = peer
        change(&wanted)
        guard wanted != peer else { return }
        let set = wanted.metadata.filter { peer.metadata[$0.key] != $0.value }
        let removed = peer.metadata.keys.filter { wanted.metadata[$0] == nil }
        try await Self.failing {
            try await cluster.local.calls.editPeer(
                peer.id, name: nil, addresses: nil, metadata: set, removingMetadata: removed)
            _ = try await cluster.mirror.first(timeout: Limits.mirrorWait) { _ in
                let seen = cluster.reader.current.peers[peer.id]?.metadata ?? [:]
                return (removed + set.keys).allSatisfy { seen[$0] == set[$0] }
            }
        }
    }

    func checkMaintenance(of peer: Peer) async throws(GD2Error) {
        _ = try await Self.failing { try await maintenance(true, of: peer).plan() }
    }

    func setMaintenance(_ isOn: Bool, of peer: Peer) async throws(GD2Error) {
        _ = try await Self.failing { try await maintenance(isOn, of: peer).change() }
    }

    private func maintenance(_ isOn: Bool, of peer: Peer) -> Maintenance {
        Maintenance(
            peers: peerChanges,
            name: "\(peer.id)", isEntering: isOn, isForced: false)
    }

    func exclusively<Value: Sendable>(_ feature: String, _ body: () async throws -> Value)
        async throws(GD2Error) -> Value
    {
        try await Self.failing {
            try await ObjectLock.holding(
                "feature/\(feature)", transactions.runner, for: feature,
                waiting: Limits.featureLockWait, body)
        }
    }

    func peerName(_ peer: PeerID) -> String { nodes.name(of: peer) }

    func place(of brick: Brick) -> String {
        "\(ClusterNames(view: cluster.mirror.view).host(of: brick.peer)):\(brick.path)"
    }

    func require(_ gate: FeatureGate) async throws(GD2Error) {
        // The mirror saves two reads for each feature that lists its dependents.
        if cluster.mirror.view.freshness == .current, isOpen(gate) { return }
        try await Self.failing { try await cluster.gates.require(gate) }
    }

    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        let spec = OptionGroups.Spec(
            set: changes.compactMapValues(\.self),
            reset: changes.filter { $0.value == nil }.keys.sorted())
        try await Self.failing {
            // The request's idempotency key is handled by the route, around the whole change.
            try await options.apply(spec, to: volume, ChangeRequest(by: call.caller))
        }
        // Wait for the change to take effect. It is saved either way, and glustercli reports the
        // processes that did not apply it.
        _ = try? await VolfileProblems(cluster: cluster, nodes: nodes).problems(of: "\(volume.id)")
    }

    func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions {
        let table = self.options.table
        var volume = volume
        volume.head.state = .created
        return options.reduce(into: CheckedOptions()) { checked, option in
            do throws(OptionError) {
                let valid = try table.validate([option.key: option.value], of: volume)
                checked.accepted.merge(valid) { $1 }
            } catch { checked.refused[option.key] = "\(error)" }
        }
    }

    func create(_ request: VolCreateReq, for call: RouteCall) async throws(GD2Error) -> Volume {
        try grant.require(volume: request.name)
        return try await Self.failing {
            try await creation.create(request, ChangeRequest(by: call.caller))
        }
    }

    func discard(_ volume: Volume, for call: RouteCall) async throws(GD2Error) {
        _ = try await effects(of: .volume(volume, .delete))
        if volume.head.state == .started { try await setStarted(false, volume, for: call) }
        try await Self.failing {
            try await deletion.delete("\(volume.id)", ChangeRequest(by: call.caller))
        }
    }

    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            try requireGrant(for: volume)
            try await creation.adopt(volume, with: step, input, ChangeRequest(by: call.caller))
        }
    }

    func attach(_ volume: Volume, on present: Set<PeerID>, fence: [String]?, for call: RouteCall?)
        async throws(GD2Error)
    {
        try await Self.failing {
            try await VolumeAttachment(changes: topology).attach(
                volume, on: present, fence: fence, call.map { ChangeRequest(by: $0.caller) })
        }
    }

    func release(_ volume: Volume, then steps: [Step], for call: RouteCall) async throws(GD2Error) {
        try await Self.failing {
            // The import from glusterd reserved the names of the volume's snapshots.
            try await records.releaseNames("snapshots", of: volume)
            try await transactions.remove(
                volume, in: cluster.fresh(), steps: steps, ChangeRequest(by: call.caller))
        }
    }

    func setStarted(_ isStarted: Bool, _ volume: Volume, for call: RouteCall) async throws(GD2Error)
    {
        let changeRequest = ChangeRequest(by: call.caller)
        _ = try await Self.failing {
            try await isStarted
                ? start("\(volume.id)", force: true, changeRequest)
                : stop("\(volume.id)", changeRequest)
        }
    }

    func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        _ = try await Self.failing {
            try await BrickReplacement(changes: topology).replace(
                "\(volume.id)", request, ChangeRequest(by: call.caller))
        }
    }

    func addSuccessor(_ request: ReplaceBrickReq, to volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        try await Self.failing {
            try await VolumeGrowth(changes: topology).addSuccessor(
                "\(volume.id)", request, ChangeRequest(by: call.caller))
        }
    }

    func retire(_ brick: Brick, of volume: Volume, for call: RouteCall) async throws(GD2Error) {
        guard try await BuiltInControl.empty(brick, of: volume, call, self) else { return }
        let request = VolShrinkReq(bricks: [
            BrickReq(peerid: "\(brick.peer)", path: "\(brick.path)")
        ])
        _ = try await Self.failing {
            try await VolumeReduction(changes: topology).shrink(
                "\(volume.id)", request, ChangeRequest(by: call.caller))
        }
    }

    func departedBricks() async -> [DepartedBrick] {
        TransactionRunner.journals(cluster.mirror.view).flatMap(\.departedBricks)
            .filter { grant.covers("\($0.volume)") }
    }

    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        try await Self.failing { try await records.settings(feature) }
    }

    func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String> {
        try await Self.failing { try await records.restoredSettings(feature) }
    }

    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        try await Self.failing { try await records.setSettings(changes, feature) }
    }

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            try await states.setTask(
                task, for: kind, of: volume, events: events,
                ChangeRequest(by: call.caller))
        }
    }

    func hasFinished(_ task: VolumeTask) -> Bool {
        let job = JobID(task.id).flatMap { JobPresenter.record($0, cluster.mirror.view) }
        return job?.task?.percent == 100
    }

    func markHealed(_ bricks: Set<Int>, of volume: Volume) async throws(GD2Error) {
        try await Self.failing { try await states.markHealed(bricks, of: volume) }
    }

    func follow(
        _ workflow: Workflow, _ subject: String, object: String, parts: Int, for call: RouteCall
    ) async throws(GD2Error) -> JobID {
        let request = ChangeRequest(by: call.caller)
        try await Self.failing {
            try await transactions.jobs.follow(
                JobRecord.FollowedTask(subject: subject, parts: parts), workflow.operation,
                object: object, request)
        }
        return request.job
    }

    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] {
        try await Self.failing { try await records.all(feature, of: volume) }
    }

    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {
        try await Self.failing { try await records.set(changes, feature, of: volume) }
    }

    func execute(
        _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            try await transactions.execute(
                change, feature, of: volume, ChangeRequest(by: call.caller))
        }
    }

    func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID] {
        try await Self.failing {
            // Until the gate opens, no name can be reserved, and older daemons reject these keys.
            guard isOpen(.featureKeys) else { return [:] }
            return try await records.names(feature)
        }
    }

    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    {
        let state = try await Self.failing { try cluster.current() }
        let plan = planner.plan(state, cluster.mirror.view, with: next)
        return Dictionary(grouping: plan.filter { $0.demand.kind == kind }, by: \.demand.volume)
    }

    func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID] {
        let state = try await Self.failing { try cluster.current() }
        return planner.workers(count, among: peers, state, cluster.mirror.view)
    }

    func info(of volume: Volume) async throws(GD2Error) -> VolumeInfo {
        try await Self.failing { VolumePresenter(state: try cluster.current()).info(volume) }
    }

    /// Access to a snapshot depends on the grant for its origin volume.
    func requireGrant(for volume: Volume) throws(GD2Error) {
        let origin = volume.head.snapshot.flatMap { cluster.reader.current.volumes[$0.origin] }
        try grant.require(volume: "\((origin ?? volume).name)")
    }

    private var records: FeatureRecords { FeatureRecords(local: cluster.local) }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        await nodes.send(call, argument, to: peers, within: call.timeout ?? callTimeout)
    }

    private static func failing<Value>(
        _ body: () async throws -> Value
    ) async throws(GD2Error) -> Value {
        do { return try await body() } catch { throw GD2Error(converting: error) }
    }
}

import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeData
import VolumeOptions

/// What the routes of features work with.
struct FeatureCore: VolumeCore {
    var volumes: VolumeChanges
    let options: OptionChanges
    let bricks: NodeBricks
    /// The kinds of tasks that are jobs.
    var followedTasks: Set<String> = []
    /// The features that take something over from glusterd.
    var heirs: [Feature] = []
    var planner = ClusterRoles([])
    /// How long a node has to answer a question.
    var questionWait = Limits.questionWait
    /// Its volumes are all that a feature gets to see.
    var grant = Grant.everything
    /// True for changes, because their checks must not skip a volume with unreadable records.
    var needsAllVolumes = false
    var checkRemoval: VolumeChanges.RemovalCheck = { _ in [] }
    var checkDeletion: VolumeChanges.DeletionCheck = { _ in }
    var checkRename: @Sendable (Volume) async throws -> Void = { _ in }
    var checkOptions: @Sendable (Volume, [String: String]) async throws -> Void = { _, _ in }
    var checkPeerRemoval: @Sendable (PeerID) async throws -> Void = { _ in }

    func limited(to grant: Grant, isChange: Bool = false) -> FeatureCore {
        var core = self
        core.grant = grant
        core.needsAllVolumes = isChange
        return core
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume {
        let volume = try await Self.failing { try volumes.volume(name, in: volumes.current()) }
        try requireGrant(for: volume)
        return volume
    }

    func volumes() async throws(GD2Error) -> [Volume] {
        try await Self.failing {
            let state = try volumes.current()
            if needsAllVolumes { try state.requireAllVolumes(to: "make this change") }
            return state.volumes.values.filter {
                $0.head.snapshot == nil && grant.covers("\($0.name)")
            }.sorted {
                $0.name < $1.name
            }
        }
    }

    func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick] {
        try await Self.failing {
            let state = try volumes.current()
            let ids = await volumes.local.names.ids(of: places.map(\.peerid), state)
            return try places.map { place in
                try VolumeChanges.brick(
                    ids[place.peerid]?.description ?? place.peerid, place.path, of: volume, state)
            }
        }
    }

    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        try await Self.failing { Set(try volumes.current().peers.keys) }
    }

    func peers() async throws(GD2Error) -> [PeerID: Peer] {
        try await Self.failing { try volumes.current().peers }
    }

    func peer(_ name: String) async throws(GD2Error) -> Peer {
        try await Self.failing { try await volumes.local.names.peer(name, in: volumes.current()) }
    }

    func mark(_ peer: Peer, _ change: (inout Peer) -> Void) async throws(GD2Error) {
        var wanted = peer
        change(&wanted)
        guard wanted != peer else { return }
        let set = wanted.metadata.filter { peer.metadata[$0.key] != $0.value }
        let removed = peer.metadata.keys.filter { wanted.metadata[$0] == nil }
        try await Self.failing {
            try await volumes.local.calls.editPeer(
                peer.id, name: nil, addresses: nil, metadata: set, removingMetadata: removed)
            _ = try await volumes.mirror.first(timeout: Limits.mirrorWait) { _ in
                let seen = volumes.cluster.current.peers[peer.id]?.metadata ?? [:]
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
            peers: PeerChanges(local: volumes.local, volumes: volumes, nodes: bricks),
            name: "\(peer.id)", isEntering: isOn, isForced: false, checkRemoval: checkRemoval)
    }

    func exclusively<Value: Sendable>(_ feature: String, _ body: () async throws -> Value)
        async throws(GD2Error) -> Value
    {
        try await Self.failing {
            try await ObjectLock.holding(
                "feature/\(feature)", volumes, for: feature, waiting: Limits.featureLockWait, body)
        }
    }

    func peerName(_ peer: PeerID) -> String { bricks.name(of: peer) }

    func place(of brick: Brick) -> String {
        "\(ClusterNames(view: bricks.local.mirror.view).host(of: brick.peer)):\(brick.path)"
    }

    func require(_ gate: FeatureGate) async throws(GD2Error) {
        try await Self.failing { try await volumes.gates.require(gate) }
    }

    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        let wish = OptionGroups.Wish(
            set: changes.compactMapValues(\.self),
            reset: changes.filter { $0.value == nil }.keys.sorted())
        try await Self.failing {
            // The request's idempotency key is kept around the whole change.
            try await options.apply(wish, to: volume, ChangeRequest(by: call.caller))
        }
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
            try await volumes.create(request, ChangeRequest(by: call.caller))
        }
    }

    func discard(_ volume: Volume, for call: RouteCall) async throws(GD2Error) {
        try await checkDeletion(volume)
        if volume.head.state == .started { try await setStarted(false, volume, for: call) }
        try await Self.failing {
            try await volumes.delete("\(volume.id)", ChangeRequest(by: call.caller), checkDeletion)
        }
    }

    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            try requireGrant(for: volume)
            try await volumes.adopt(volume, with: step, input, ChangeRequest(by: call.caller))
        }
    }

    func attach(_ volume: Volume, on present: Set<PeerID>, fence: [String]?, for call: RouteCall?)
        async throws(GD2Error)
    {
        try await Self.failing {
            try await volumes.attach(
                volume, on: present, fence: fence, call.map { ChangeRequest(by: $0.caller) })
        }
    }

    func release(_ volume: Volume, then steps: [Step], for call: RouteCall) async throws(GD2Error) {
        try await Self.failing {
            for heir in heirs { try await records.releaseNames(heir.name, of: volume) }
            try await volumes.remove(
                volume, in: volumes.fresh(), steps: steps, ChangeRequest(by: call.caller))
        }
    }

    func handOver(_ legacy: GlusterdLegacy, of volume: Volume, for call: RouteCall?)
        async throws(GD2Error)
    {
        for heir in heirs {
            let current = call == nil ? volume : try await self.volume("\(volume.id)")
            let store = try heir.inherit?(legacy, current)
            if let call { try await store?(call, self) }
        }
    }

    func setStarted(_ isStarted: Bool, _ volume: Volume, for call: RouteCall) async throws(GD2Error)
    {
        let asked = ChangeRequest(by: call.caller)
        _ = try await Self.failing {
            try await isStarted
                ? volumes.start("\(volume.id)", force: true, asked)
                : volumes.stop("\(volume.id)", asked)
        }
    }

    func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        _ = try await Self.failing {
            try await volumes.replaceBrick(
                "\(volume.id)", request, bricks, checkRemoval, ChangeRequest(by: call.caller))
        }
    }

    func addSuccessor(_ request: ReplaceBrickReq, to volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        try await Self.failing {
            try await volumes.addSuccessor("\(volume.id)", request, ChangeRequest(by: call.caller))
        }
    }

    func retire(_ brick: Brick, of volume: Volume, for call: RouteCall) async throws(GD2Error) {
        guard try await BuiltIn.empty(brick, of: volume, call, self) else { return }
        let request = VolShrinkReq(bricks: [
            BrickReq(peerid: "\(brick.peer)", path: "\(brick.path)")
        ])
        _ = try await Self.failing {
            try await volumes.shrink(
                "\(volume.id)", request, bricks, checkRemoval, ChangeRequest(by: call.caller))
        }
    }

    func departedBricks() async -> [DepartedBrick] {
        TransactionRunner.journals(volumes.mirror.view).flatMap(\.departedBricks)
            .filter { grant.covers("\($0.volume)") }
    }

    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        try await Self.failing { try await records.settings(feature) }
    }

    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        try await Self.failing { try await records.setSettings(changes, feature) }
    }

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            _ = try await volumes.setTask(
                task, for: kind, of: volume, isJob: followedTasks.contains(kind),
                ChangeRequest(by: call.caller))
        }
    }

    func markHealed(_ bricks: Set<Int>, of volume: Volume) async throws(GD2Error) {
        try await Self.failing { try await volumes.markHealed(bricks, of: volume) }
    }

    func follow(
        _ workflow: Workflow, _ subject: String, object: String, parts: Int, for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            try await volumes.jobs.follow(
                JobRecord.FollowedTask(subject: subject, parts: parts), workflow.operation,
                object: object, ChangeRequest(by: call.caller))
        }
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

    func carryOut(
        _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        try await Self.failing {
            try await volumes.carryOut(
                change, feature, of: volume, ChangeRequest(by: call.caller))
        }
    }

    func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID] {
        try await Self.failing {
            let view = volumes.mirror.view
            // Before, nobody can have taken one, and older programs refuse the keys.
            guard let keys = view.identity?.keys,
                volumes.gates.isOpen(.featureKeys, at: view.values[keys.schemaVersion])
            else { return [:] }
            return try await records.names(feature)
        }
    }

    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    {
        let state = try await Self.failing { try volumes.current() }
        let plan = planner.plan(state, volumes.mirror.view, with: next)
        return Dictionary(grouping: plan.filter { $0.demand.kind == kind }, by: \.demand.volume)
    }

    func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID] {
        let state = try await Self.failing { try volumes.current() }
        return planner.workers(count, among: peers, state, volumes.mirror.view)
    }

    func info(of volume: Volume) async throws(GD2Error) -> VolumeInfo {
        try await Self.failing { VolumeShapes(state: try volumes.current()).info(volume) }
    }

    /// A snapshot belongs to the volume that it was taken of.
    func requireGrant(for volume: Volume) throws(GD2Error) {
        let origin = volume.head.snapshot.flatMap { volumes.cluster.current.volumes[$0.origin] }
        try grant.require(volume: "\((origin ?? volume).name)")
    }

    private var records: FeatureRecords { FeatureRecords(local: volumes.local) }

    func send<Kind, Argument, Answer>(
        _ question: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        await bricks.send(question, argument, to: peers, within: questionWait)
    }

    private static func failing<Value>(
        _ body: () async throws -> Value
    ) async throws(GD2Error) -> Value {
        do { return try await body() } catch { throw TransactionRunner.failure(error) }
    }
}

extension FeatureCore {
    /// With what `features` bring to changes of volumes.
    init(_ features: [Feature], volumes: VolumeChanges, options: OptionChanges, bricks: NodeBricks)
    {
        self.init(
            volumes: volumes, options: options, bricks: bricks,
            followedTasks: Set(features.filter { $0.taskProgress != nil }.map(\.name)),
            heirs: features.filter { $0.inherit != nil },
            planner: ClusterRoles(features, jobs: volumes.jobs.reader.records))
        let core = self
        let admissions = BuiltIn.admissions + features.compactMap(\.admission)
        @Sendable func review(_ change: VolumeChange) async throws(GD2Error) -> [String] {
            var losses: [String] = []
            for admission in admissions { losses += try await admission.review(change, core) }
            return losses
        }
        checkRemoval = { try await review(.brickRemoval($0)) }
        checkDeletion = { volume throws(GD2Error) in _ = try await review(.deletion(volume)) }
        checkRename = { _ = try await review(.rename($0)) }
        checkOptions = { _ = try await review(.options($0, after: $1)) }
        checkPeerRemoval = { _ = try await review(.peerRemoval($0)) }
        self.volumes.review = { _ = try await review($0) }
        self.volumes.core = core
        if let storage = features.compactMap(\.storage).first {
            self.volumes.planSpaces = { try await storage.plan($0, core) }
            self.volumes.isLimited = { try await storage.isLimited($0, core) }
            self.volumes.admit = { try await storage.admit($0, as: $1, core) }
        }
    }
}

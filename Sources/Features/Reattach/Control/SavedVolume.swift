import BrickFormat
import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// The newest definition of a deleted, lost or outdated volume that any node has saved.
struct SavedVolume: Sendable {
    private let core: any VolumeCore
    /// The definition, updated with the nodes' current IDs.
    private let newest: Volume
    /// Nil if the store does not have the volume.
    private let stored: Volume?
    private let records: [PeerID: FormerVolume]
    /// The nodes that responded.
    private let present: Set<PeerID>

    private var isDeleted: Bool { records.values.allSatisfy { $0.unowned == nil } }

    /// `name` is a volume's name or ID.
    init(_ name: String, _ core: any VolumeCore) async throws(GD2Error) {
        self.core = core
        let id = try await Self.find(name, core)
        let answers = await core.query(FormerVolumeCalls.record, id, on: try await core.allPeers())
        var (records, present) = ([PeerID: FormerVolume](), Set<PeerID>())
        for case (let peer, .success(let record)) in answers {
            present.insert(peer)
            records[peer] = record
        }
        (self.records, self.present) = (records, present)
        stored = try await core.volumes().first { $0.id == id }
        let definitions = records.compactMapValues(\.definition)
        guard
            var volume = definitions.values.max(by: {
                ($0.head.generation, $0.epoch, $0.revision) < (
                    $1.head.generation, $1.epoch, $1.revision
                )
            })?.volume
        else {
            throw GD2Error(
                .notFound,
                "cannot find volume \(name): "
                    + "no reachable node has a saved copy of its configuration")
        }
        let current = Dictionary(definitions.map { ($1.peer, $0) }) { first, _ in first }
        for place in volume.topology.bricks.indices {
            let old = volume.topology.bricks[place].peer
            volume.topology.bricks[place].peer = current[old] ?? old
        }
        newest = volume
    }

    private static func find(_ name: String, _ core: any VolumeCore) async throws(GD2Error)
        -> VolumeID
    {
        let survey = await FormerSurvey(of: try await core.allPeers(), core)
        let stored = Dictionary(try await core.volumes().map { ($0.id, $0.name) }) { first, _ in
            first
        }
        let matches = survey.records.map(\.volume).filter { record in
            // If the volume still exists, its bricks in the trash are outdated.
            (record.unowned != nil || stored[record.id] == nil)
                && ("\(stored[record.id] ?? record.name)" == name || "\(record.name)" == name
                    || record.id == VolumeID(name))
        }
        let lost = matches.filter { $0.unowned != nil }
        let ids = Set((lost.isEmpty ? matches : lost).map(\.id)).sorted()
        guard let id = ids.first else {
            let unreachable = survey.failures.keys.map(core.peerName).sorted().joined(
                separator: ", ")
            throw GD2Error(
                .notFound,
                "cannot find a restorable volume named \(name.prefix(130))"
                    + (unreachable.isEmpty ? "" : " (no response from \(unreachable))")
                    + "; see glustercli trash list and glustercli doctor")
        }
        guard ids.count == 1 else {
            throw GD2Error(
                .conflict,
                "more than one restorable volume is named \(name); specify one by ID ("
                    + ids.map(\.description).joined(separator: ", ") + ")")
        }
        return id
    }

    /// If `call` is nil, returns the plan without changing anything.
    func attach(
        as newName: String? = nil, fence: [String]?, discardsData: Bool = false,
        for call: RouteCall?
    )
        async throws(GD2Error) -> DryRunInfo
    {
        let missing = newest.topology.bricks.filter { !isAvailable($0) }
        try checkReadable(without: missing)
        var volume = newest
        var notes: [String] = []
        if let newName { volume.head = try await head(named: newName) }
        if let stored {
            volume.head = stored.head
            volume.head.generation = max(newest.head.generation, stored.head.generation + 1)
            volume.head.bricksCount = newest.head.bricksCount
            volume.head.nextIndex = newest.head.nextIndex
            volume.head.resetting = newest.head.resetting
            volume.head.unhealed = newest.head.unhealed
            volume.head.tasks = newest.head.tasks
        } else {
            try await requireUnusedNames(of: volume)
            if isDeleted { notes = Self.endTasks(of: &volume) }
            notes += try await LimitRecovery.request(for: &volume, core)
        }
        // The value is the name of an xlator, which starts with the volfile name.
        let (option, prefix) = ("cluster.read-subvolume", "\(newest.head.volfileName)")
        if let value = volume.options[option], value.hasPrefix(prefix) {
            volume.options[option] = "\(volume.head.volfileName)\(value.dropFirst(prefix.count))"
        }
        let peers = try await core.allPeers()
        var losses = try self.losses(outside: peers, isAccepted: discardsData)
        losses += try lostHeals(of: volume, among: peers, isAccepted: discardsData)
        try park(&volume, outside: peers)
        // A brick that has been deleted from the trash, even in part, must not start.
        let purged = missing.filter { present.contains($0.peer) }.map(\.index)
        if !purged.isEmpty { volume.head.resetting = (volume.head.resetting ?? []) + purged }
        try await core.attach(volume, on: present, fence: fence, for: call)
        notes += missing.map {
            "brick \(core.name(of: $0)) is unavailable and would remain offline"
        }
        let bricks = volume.topology.bricks.map(core.name(of:))
        return DryRunInfo(
            changes: [
                PendingChange(
                    stored == nil ? .create : .set, "volume/\(volume.name)",
                    "volume \(volume.name) would be attached with bricks "
                        + bricks.joined(separator: ", "))
            ] + losses.map { .loss(in: "\(volume.name)", $0) },
            notes: notes)
    }

    /// If `call` is nil, returns the plan without changing anything.
    func abandon(fence: [String]?, for call: RouteCall?) async throws(GD2Error) -> DryRunInfo {
        guard !isDeleted else {
            throw GD2Error(
                .conflict,
                "volume \(newest.name) is in the trash; to delete it permanently, "
                    + "run glustercli trash empty \(newest.name)")
        }
        if var volume = stored {
            // A higher generation also releases the nodes that are currently down.
            volume.head.generation = max(newest.head.generation, volume.head.generation) + 1
            try await core.attach(volume, on: present, fence: fence, for: call)
        } else if call != nil {
            try core.requireAll(
                await core.perform(FormerVolumeCalls.abandon, newest.id, on: Set(records.keys)),
                or: "cannot abandon volume \(newest.name)")
        }
        let owned = Set(stored?.topology.bricks.map(\.id) ?? [])
        let left = newest.topology.bricks.filter { !owned.contains($0.id) }.map(core.name(of:))
        let loss =
            left.isEmpty
            ? "the volume would keep the configuration from the store (etcd) backup, so "
                + "files written after that backup may be missing or outdated"
            : "the files on \(left.joined(separator: ", ")) would no longer be part of any volume"
        return DryRunInfo(changes: [.loss(in: "\((stored ?? newest).name)", loss)])
    }

    /// Unlike a rename, this also changes the volfile name, which another volume may now have. The
    /// nodes then rename the pending-heal xattrs, and no replica may miss that.
    private func head(named text: String) async throws(GD2Error) -> VolumeHead {
        let name: VolumeName
        do { name = try VolumeName(validating: text) } catch {
            throw GD2Error(.invalid, "\(error)")
        }
        let refusal = "cannot restore volume \(newest.name) as \(name)"
        guard isDeleted, stored == nil else {
            throw GD2Error(
                .conflict,
                "\(refusal): it is not in the trash; run glustercli volume attach \(newest.id)")
        }
        try await core.require(.dependents)
        var head = newest.head
        (head.name, head.volfileName) = (name, name)
        head.formerNames = nil
        let topology = newest.topology
        guard case .replicate = topology.layout, name != newest.head.volfileName else {
            return head
        }
        guard topology.thinArbiter == nil, topology.bricks.allSatisfy({ $0.space != nil }) else {
            throw GD2Error(
                .conflict,
                "\(refusal): it has a thin arbiter or a replica that gd2 did not create; delete "
                    + "any volume that uses its old name, then restore it without --as")
        }
        let peers = try await core.allPeers()
        for brick in topology.bricks where peers.contains(brick.peer) {
            let isKnown = records[brick.peer]?.definition != nil || !isAvailable(brick)
            if present.contains(brick.peer), isKnown { continue }
            throw GD2Error(
                .unavailable,
                "\(refusal): \(core.peerName(brick.peer)) is unreachable or has no saved copy of "
                    + "the volume's configuration; start that node, or remove it from the cluster")
        }
        return head
    }

    /// The xattrs are also renamed after an interrupted `--as`, and if a restored store has the
    /// name from before it. AFR would ignore the pending heals on a node that misses this.
    private func lostHeals(of volume: Volume, among peers: Set<PeerID>, isAccepted: Bool)
        throws(GD2Error) -> [String]
    {
        var names: Set<VolumeName> = [newest.head.volfileName, volume.head.volfileName]
        for record in records.values { names.formUnion(record.healNames ?? []) }
        let down = peers.subtracting(present).intersection(volume.topology.bricks.map(\.peer))
        guard case .replicate = volume.topology.layout, names.count > 1, !down.isEmpty else {
            return []
        }
        let nodes = down.map(core.peerName).sorted().joined(separator: ", ")
        let loss = "changes that only the bricks on \(nodes) have would never heal"
        guard !isAccepted else { return [loss] }
        throw GD2Error(
            .unavailable,
            "cannot attach volume \(volume.name): after an earlier trash restore --as, \(loss); "
                + "start \(nodes), or run glustercli volume attach \(volume.id) --discard-data")
    }

    private func requireUnusedNames(of volume: Volume) async throws(GD2Error) {
        let names = Set(volume.allNames)
        for other in try await core.volumes() {
            guard let name = other.allNames.first(where: names.contains) else { continue }
            let next =
                isDeleted
                ? "To choose another name, run glustercli trash restore \(volume.id) --as NAME"
                : "If you no longer need the files in the existing volume \(other.name), "
                    + "delete that volume, then run glustercli volume attach \(volume.id)"
            let what = name == volume.name ? "its name" : "its former name \(name)"
            throw GD2Error(
                .conflict,
                "cannot attach volume \(volume.name): \(what) is in use by another volume. \(next)")
        }
    }

    /// Keeps only the tasks that describe the bricks: the quota version, and a stopped rebalance,
    /// which tells clients that files may be misplaced. Returns notes for the plan.
    private static func endTasks(of volume: inout Volume) -> [String] {
        var notes = [
            "snapshot schedules, backup schedules and geo-replication sessions ended when the "
                + "volume was deleted, and would not be restored"
        ]
        var tasks: [String: VolumeTask] = (volume.head.tasks ?? [:]).filter {
            $0.key == QuotaLimits.feature || $0.key == MigrationCalls.task
        }
        if tasks[MigrationCalls.task]?.isStopped == false {
            tasks[MigrationCalls.task]?.isStopped = true
            notes.append("an unfinished rebalance or remove-brick would not resume")
        }
        volume.head.tasks = tasks.isEmpty ? nil : tasks
        return notes
    }

    /// Every brick needs a peer. Bricks whose nodes are not in the cluster become stopped
    /// placeholders on a reachable node until they are replaced.
    private func park(_ volume: inout Volume, outside peers: Set<PeerID>) throws(GD2Error) {
        guard let host = volume.topology.bricks.first(where: isAvailable)?.peer else { return }
        for (place, brick) in volume.topology.bricks.enumerated() where !peers.contains(brick.peer)
        {
            guard let path = try? BrickPath(validating: "/gd2-missing/\(brick.id)") else {
                throw GD2Error(
                    .internal, "cannot create a placeholder for missing brick \(brick.path)")
            }
            volume.topology.bricks[place] = Brick(
                id: brick.id, peer: host, path: path, index: brick.index, isArbiter: brick.isArbiter
            )
            volume.head.resetting = (volume.head.resetting ?? []) + [brick.index]
        }
    }

    /// Returns the data that attaching could lose. Throws if there is any, unless `isAccepted`.
    private func losses(outside peers: Set<PeerID>, isAccepted: Bool) throws(GD2Error) -> [String] {
        let kept = Set(newest.topology.bricks.map(\.id))
        let running = writableSinceRestore.filter {
            !kept.contains($0.id) && present.contains($0.peer)
        }
        let losses =
            running.map {
                "attaching would remove brick \(core.name(of: $0)) from the volume, but "
                    + "clients may have written files to that brick after the store (etcd) was "
                    + "restored"
            }
            + newest.topology.bricks.filter { !peers.contains($0.peer) }.map {
                "brick \($0.path) is on a node that is not in the restored cluster, and may have "
                    + "the only current copy of some files"
            }
        guard let loss = losses.first, !isAccepted else { return losses }
        let next =
            running.isEmpty
            ? "Add the node back to the cluster first (see docs/operators/recovery.md)"
            : "To keep the bricks in the restored configuration and discard any that were added "
                + "after the store snapshot was taken, run glustercli volume abandon "
                + "\(newest.name)"
        throw GD2Error(
            .conflict,
            "cannot attach volume \(newest.name): \(loss). \(next). To attach anyway, pass "
                + "--discard-data")
    }

    /// The stored bricks that may have accepted writes since the restore. A node that missed the
    /// newer topology keeps running its brick, but clients can write only to a set with a quorum.
    private var writableSinceRestore: [Brick] {
        guard let stored else { return [] }
        let quorum = WriteQuorum(of: stored)?.bricks ?? 1
        return stored.topology.subvolumes.flatMap { set in
            let running = set.filter { records[$0.peer]?.unowned == nil }
            return running.count >= quorum ? running : []
        }
    }

    private func isAvailable(_ brick: Brick) -> Bool {
        // A brick that gd2 did not create keeps its files in place, and is never in the trash.
        guard isDeleted, brick.space != nil else { return present.contains(brick.peer) }
        return records[brick.peer]?.trash.contains { $0.brick.id == brick.id && !$0.isPurging }
            == true
    }

    private func checkReadable(without missing: [Brick]) throws(GD2Error) {
        let needed = Int(newest.topology.layout.sizeFactor)
        for set in newest.topology.subvolumes
        where set.count(where: { !$0.isArbiter && !missing.contains($0) }) < needed {
            let places = set.filter(missing.contains).map(core.name(of:)).joined(separator: ", ")
            throw GD2Error(
                .conflict,
                "cannot attach volume \(newest.name): too many bricks of a replica or disperse "
                    + "set are unavailable (\(places)); "
                    + (isDeleted
                        ? "start the nodes that host these bricks (a deleted volume's bricks can "
                            + "be recovered only while glustercli trash list shows them)"
                        : "start the nodes that host these bricks, "
                            + "or add those nodes back to the cluster"))
        }
    }
}

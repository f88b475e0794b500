import Feature
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Logging
import StoreAPI
import StoreMirror
import Transaction

/// Keeps a file for each volume that has bricks in this node's trash, or that is missing from or
/// outdated in the store (docs/internals/bricks.md).
actor FormerVolumes {
    private let directory: String
    private let log: Logger
    /// Returns the current time in seconds since 1970.
    private let now: @Sendable () -> Int64
    private var records: [VolumeID: FormerVolume] = [:]
    /// The volumes whose files could not be read, and that may therefore be lost.
    private var unreadable: Set<VolumeID> = []
    /// False if the directory could not be listed, so that any volume may be lost.
    private let isListed: Bool
    private var known: ClusterState
    /// When each volume that is being attached was claimed.
    private var claims: [VolumeID: Int64] = [:]

    /// `last` is the view from the previous run, used to detect a restore while gd2-brickd was
    /// down.
    init(
        directory: String, last: ClusterState, log: Logger,
        now: @escaping @Sendable () -> Int64 = { Int64(Date().timeIntervalSince1970) }
    ) {
        (self.directory, known, self.log, self.now) = (directory, last, log, now)
        logged("mkdir", directory, mkdir(directory, 0o700))
        let names = attempt("list", directory) { try DurableFile.names(in: directory) }
        isListed = names != nil
        for name in names ?? [] where name.hasSuffix(".json") {
            let record = attempt("read", "\(directory)/\(name)") {
                let data = try Data(contentsOf: URL(filePath: "\(directory)/\(name)"))
                return try JSONDecoder().decode(FormerVolume.self, from: data)
            }
            if let record {
                records[record.id] = record
            } else if let id = VolumeID(String(name.dropLast(".json".count))) {
                unreadable.insert(id)
            }
        }
    }

    // MARK: Following the store

    /// Processes each view before the supervisor does. Returns the volumes that must not run.
    ///
    /// `cleanups` returns this node's pending cleanups in the view. `persist` writes the view to
    /// disk; it is called if a later restore could otherwise go unnoticed after a crash.
    func see(
        _ state: ClusterState, changed: Set<VolumeID>?,
        cleanups: @Sendable () -> [PendingCleanup] = { [] }, persist: @Sendable () -> Void = {}
    ) -> Set<VolumeID> {
        if let peer = state.identity?.peer {
            let old = known
            known = state
            let wentBack = old.identity != state.identity || state.revision < old.revision
            let ids =
                (wentBack ? nil : changed) ?? Set(old.volumes.keys).union(state.volumes.keys)
            let deleted = wentBack ? missedDeletions(cleanups(), since: old) : []
            for id in ids where !state.unreadableVolumes.contains(id) {
                keep(id, of: old, wentBack: wentBack && !deleted.contains(id))
            }
            for record in records.values { settle(record, since: old) }
            let isAhead = ids.contains { id in
                let (before, after) = (old.volumes[id], state.volumes[id])
                if let before, let after, before.supersedes(after), !before.reopens(after) {
                    return false
                }
                return [before, after].contains { $0?.allBricks(of: peer).isEmpty == false }
            }
            if isAhead { persist() }
        }
        return Set(records.values.filter { $0.unowned != nil }.map(\.id))
    }

    /// Deleted volumes that a restore brought back after their names had been reused. Clients of
    /// the newer volume would mount them and see the wrong files.
    var namesakes: Set<VolumeID> {
        let names = Set(
            records.values.filter { $0.unowned != nil && known.volumes[$0.id] == nil }.map(\.name))
        return names.isEmpty
            ? [] : Set(known.volumes.values.filter { names.contains($0.name) }.map(\.id))
    }

    /// Returns the volumes that were deleted after `old`, with all of this node's bricks. An
    /// earlier deletion proves nothing, because the volume has been attached again since.
    private func missedDeletions(_ cleanups: [PendingCleanup], since old: ClusterState)
        -> Set<VolumeID>
    {
        guard let seen = old.identity, seen.cluster == known.identity?.cluster else { return [] }
        let missed = cleanups.filter { cleanup in
            let id = cleanup.step.arguments.volume
            guard cleanup.operation == .deleteVolume, !cleanup.isUndo, known.volumes[id] == nil,
                let volume = old.volumes[id], let revision = old.volumeRevisions[id]
            else { return false }
            let isLater =
                cleanup.fence.epoch == seen.epoch
                ? cleanup.fence.token > revision : (cleanup.deletedIn ?? seen.epoch) > seen.epoch
            let removed = Set(cleanup.step.arguments.bricks.map(\.id))
            return isLater && removed.isSuperset(of: volume.allBricks(of: seen.peer).map(\.id))
        }
        return Set(missed.map(\.step.arguments.volume))
    }

    /// Saves the definition of a volume that is deleted or rolled back in the new view.
    private func keep(_ id: VolumeID, of old: ClusterState, wentBack: Bool) {
        guard let volume = old.volumes[id], let identity = old.identity else { return }
        let peer = identity.peer
        let (stored, own) = (known.volumes[volume.id], volume.allBricks(of: peer))
        var record = records[volume.id] ?? FormerVolume(id: volume.id, name: volume.name)
        // A second restore must not replace the newest definition with an outdated one.
        guard volume.head.snapshot == nil, record.unowned == nil else { return }
        // A node that was down may only have missed a deliberate change of access.
        let isOlder: Bool = (known.volumeRevisions[id] ?? 0) < (old.volumeRevisions[id] ?? 0)
        let isReopened: Bool = isOlder && stored?.reopens(volume) == true
        if wentBack, isReopened || stored?.supersedes(volume) != true {
            guard !own.isEmpty || stored?.allBricks(of: peer).isEmpty == false else { return }
            record.unowned = own
            log.error(
                "volume is missing or outdated in the restored store",
                metadata: ["volume": "\(volume.name)"])
        } else if stored != nil || own.allSatisfy({ $0.space == nil }) {
            return
        }
        record.name = volume.name
        record.definition = .init(
            volume, on: peer, epoch: identity.epoch, revision: old.volumeRevisions[id] ?? 0)
        attempt("save", path(of: record.id)) { try save(record) }
    }

    /// Removes the parts of the record that are back in the store.
    private func settle(_ former: FormerVolume, since old: ClusterState) {
        guard let stored = known.volumes[former.id] else { return }
        var record = former
        // Keep a brick that is in both views: it may reach the trash before its removal appears in
        // the view.
        record.trash.removeAll {
            stored.has($0.brick) && old.volumes[former.id]?.has($0.brick) != true
        }
        if let newest = record.definition?.volume,
            record.unowned == nil || stored.supersedes(newest) && !stored.reopens(newest)
        {
            trashUnowned(&record) { !stored.has($0) }
            record.healNames = nil
            record.definition = nil
        }
        if record != former { attempt("save", path(of: record.id)) { try save(record) } }
    }

    private func trashUnowned(_ record: inout FormerVolume, where isLeft: (Brick) -> Bool) {
        for brick in record.unowned ?? [] where brick.space != nil && isLeft(brick) {
            record.trash.removeAll { $0.brick.id == brick.id }
            record.trash.append(.init(brick, since: now()))
        }
        record.unowned = nil
    }

    // MARK: Steps

    /// Returns the step without the bricks that it must skip because its journal comes from a
    /// restored store and the bricks have been used since. `epoch` is the coordinator's epoch.
    func remainder(of step: Step, isUndo: Bool, in epoch: Epoch) throws(GD2Error) -> Step {
        guard isUndo || step.name == .removeBricks else { return step }
        guard let seen = known.identity?.epoch, seen >= epoch else {
            throw GD2Error(
                .unavailable,
                "this node has not loaded the restored cluster configuration yet")
        }
        guard isListed else {
            throw GD2Error(
                .unavailable,
                "cannot list \(directory); repair this directory, then restart gd2-brickd")
        }
        guard !unreadable.contains(step.arguments.volume) else {
            throw GD2Error(
                .unavailable,
                "cannot read \(path(of: step.arguments.volume)); repair or delete this file, then "
                    + "restart gd2-brickd")
        }
        guard let record = records[step.arguments.volume] else { return step }
        let used = (record.unowned ?? []) + (isUndo ? record.trash.map(\.brick) : [])
        var step = step
        step.arguments.bricks.removeAll { brick in used.contains { $0.path == brick.path } }
        return step
    }

    func trash(_ brick: Brick, of arguments: BrickArguments) throws(GD2Error) {
        var record =
            records[arguments.volume] ?? FormerVolume(id: arguments.volume, name: arguments.name)
        record.trash.removeAll { $0.brick.id == brick.id && !$0.isPurging }
        guard !record.trash.contains(where: { $0.brick.id == brick.id }) else { return }
        record.trash.append(.init(brick, since: now()))
        try save(record)
    }

    /// Protects the volume's bricks from being purged until the volume is attached.
    func claim(_ arguments: BrickArguments) throws(GD2Error) {
        let purging = records[arguments.volume]?.trash.filter(\.isPurging).map(\.brick.id) ?? []
        if let brick = arguments.bricks.first(where: { purging.contains($0.id) }) {
            throw GD2Error(
                .conflict,
                "cannot restore brick \(brick.path): it is already being permanently deleted")
        }
        claims = claims.filter { now() - $1 < Limits.claimSeconds }
        claims[arguments.volume] = now()
    }

    /// Returns the names, other than `name`, that the volume's pending-heal xattrs may contain.
    func healNames(of id: VolumeID, besides name: VolumeName) -> Set<VolumeName> {
        guard let record = records[id], let saved = record.definition,
            case .replicate = saved.topology.layout
        else { return [] }
        return (record.healNames ?? []).union([saved.head.volfileName]).subtracting([name])
    }

    func addHealName(_ name: VolumeName, of id: VolumeID) throws(GD2Error) {
        guard var record = records[id] else { return }
        record.healNames = (record.healNames ?? []).union([name])
        try save(record)
    }

    // MARK: Requests

    func setRetention(_ seconds: [BrickID: Int]) throws(GD2Error) {
        for var record in records.values {
            for (place, entry) in record.trash.enumerated() {
                record.trash[place].keepSeconds = seconds[entry.brick.id] ?? entry.keepSeconds
            }
            if record != records[record.id] { try save(record) }
        }
    }

    /// Returns the volume's record, omitting from its trash any bricks that are in use.
    func record(of id: VolumeID) -> FormerVolume? {
        guard var record = records[id] else { return nil }
        let (stored, unowned) = (known.volumes[id], record.unowned ?? [])
        record.trash.removeAll { entry in
            stored?.has(entry.brick) == true || unowned.contains { $0.id == entry.brick.id }
        }
        return record
    }

    var summaries: [FormerVolume] {
        records.keys.compactMap(record).map { record in
            var summary = record
            summary.definition = nil
            return summary
        }
    }

    func abandon(_ id: VolumeID) throws(GD2Error) {
        guard var record = records[id], known.volumes[id] == nil else { return }
        trashUnowned(&record) { _ in true }
        if record.trash.isEmpty { record.definition = nil }
        try save(record)
    }

    /// A deleted or lost volume keeps its entries, because restoring it needs the record. A brick
    /// that cannot be unmounted stays too, so that its purge tries again.
    func forget(_ ids: Set<BrickID>, unmount: @Sendable (Brick) async throws(GD2Error) -> Void)
        async throws(GD2Error)
    {
        let entries = records.values.filter { $0.definition == nil }.flatMap(\.trash)
        var unmounted: Set<BrickID> = []
        for brick in entries.map(\.brick) where ids.contains(brick.id) {
            let result: Void? = await attempt("unmount", "\(brick.path)") {
                try await unmount(brick)
            }
            if result != nil { unmounted.insert(brick.id) }
        }
        for var record in records.values where record.definition == nil {
            record.trash.removeAll { unmounted.contains($0.brick.id) }
            if record != records[record.id] { try save(record) }
        }
    }

    /// Calls `delete` for each of these bricks that is in the trash. Returns the events to record.
    @discardableResult
    func purge(_ ids: [BrickID], _ delete: @Sendable (Brick) async throws(GD2Error) -> Void)
        async throws(GD2Error) -> [FeatureEvent]
    {
        var events: [FeatureEvent] = []
        for id in ids {
            guard let (volume, brick) = try beginPurge(of: id) else { continue }
            try await delete(brick)
            // A concurrent purge may have finished first.
            guard var record = records[volume], record.trash.contains(where: { $0.brick.id == id })
            else { continue }
            record.trash.removeAll { $0.brick.id == id }
            if record.trash.isEmpty, record.unowned == nil { record.definition = nil }
            try save(record)
            log.notice(
                "brick deleted from the trash",
                metadata: ["volume": "\(record.name)", "brick": "\(brick.path)"])
            let data: [String: String] = [
                "volume.name": "\(record.name)", "volume.id": "\(volume)",
                "peer.id": "\(brick.peer)", "brick.path": "\(brick.path)",
            ]
            events.append(FeatureEvent("trash.purged", gluster: nil, data: data))
        }
        return events
    }

    private func beginPurge(of id: BrickID) throws(GD2Error) -> (VolumeID, Brick)? {
        guard var record = records.values.first(where: { $0.trash.contains { $0.brick.id == id } }),
            let place = record.trash.firstIndex(where: { $0.brick.id == id }),
            self.record(of: record.id)?.trash.contains(record.trash[place]) == true
        else { return nil }
        guard known.freshness == .current, known.unreadableVolumes.isEmpty else {
            throw GD2Error(
                .unavailable,
                "this node cannot read the current configuration of one or more volumes")
        }
        if let claimed = claims[record.id], now() - claimed < Limits.claimSeconds,
            known.volumes[record.id] == nil
        {
            throw GD2Error(.conflict, "volume \(record.name) is being restored")
        }
        let brick = record.trash[place].brick
        // `force` can make it a brick of another volume. It then belongs to the administrator.
        if isInUse(brick.path) {
            record.trash.remove(at: place)
            if record.trash.isEmpty, record.unowned == nil { record.definition = nil }
            try save(record)
            return nil
        }
        record.trash[place].isPurging = true
        try save(record)
        return (record.id, brick)
    }

    func isInUse(_ path: BrickPath) -> Bool {
        guard let peer = known.identity?.peer else { return true }
        let stored =
            known.mayOverlapBrick("\(path)", on: peer)
            ? known.volumes.values.flatMap { $0.allBricks(of: peer) } : []
        return (stored + records.values.flatMap { $0.unowned ?? [] }).contains {
            $0.path.contains(path) || path.contains($0.path)
        }
    }

    // MARK: Files

    private func path(of id: VolumeID) -> String { "\(directory)/\(id).json" }

    /// The record takes effect even if it cannot be written.
    func save(_ record: FormerVolume) throws(GD2Error) {
        let file = path(of: record.id)
        if known.volumes[record.id] != nil { claims[record.id] = nil }
        guard record.definition != nil || !record.trash.isEmpty else {
            records[record.id] = nil
            logged("unlink", file, unlink(file))
            return
        }
        records[record.id] = record
        do { try DurableFile.replace(file, with: Array(JSONEncoder().encode(record))) } catch {
            throw GD2Error(
                .unavailable,
                "cannot save the brick list for volume \(record.name) on this node: \(error)")
        }
    }
}

extension Volume {
    fileprivate func has(_ brick: Brick) -> Bool {
        topology.allBricks.contains { $0.id == brick.id }
    }

    /// True if this definition admits more clients than `other`, and is not known to be newer.
    fileprivate func reopens(_ other: Volume) -> Bool {
        head.generation <= other.head.generation && isMoreOpen(than: other)
    }

    /// True if this definition is newer than `other`, or exposes the same files to clients.
    fileprivate func supersedes(_ other: Volume) -> Bool {
        let losesShards =
            other.options["features.shard"] == "on" && options["features.shard"] != "on"
        if head.generation > other.head.generation { return true }
        // Under another volfile name, pending heals would be ignored.
        guard head.volfileName == other.head.volfileName else { return false }
        return topology.allBricks.map(\.id) == other.topology.allBricks.map(\.id) && !losesShards
    }
}

import Feature
import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreSchema
import Transaction

/// A validated request to take a snapshot.
struct SnapshotCreation {
    /// Matches glusterd's `snap-max-hard-limit`.
    static let perVolumeMax = 256
    /// The limit in GD2's documentation.
    static let descriptionBytesMax = 1_024

    let name: VolumeName
    let volume: Volume
    private(set) var snapshot: Snapshot
    private let config: SnapConfig
    private let core: any VolumeCore

    /// If `due` is set, it replaces the current time in the snapshot's name.
    init(
        _ spec: SnapCreateReq, _ core: any VolumeCore, due: Date? = nil
    ) async throws(GD2Error) {
        self.core = core
        let now = Date.now
        name = try Snapshot.name(
            spec.hasTimestamp == true && !spec.name.isEmpty
                ? spec.name + Self.suffix(due ?? now) : spec.name)
        if let description = spec.description, description.utf8.count > Self.descriptionBytesMax {
            throw GD2Error(
                .invalid,
                "the description is too long: the limit is \(Self.descriptionBytesMax) bytes")
        }
        volume = try await core.volume(spec.volume)
        if let served = volume.head.snapshot {
            let cause = "it is itself a snapshot (\(served.name))"
            throw GD2Error(
                .invalid,
                "cannot take a snapshot of volume \(spec.volume): \(cause); run glustercli "
                    + "snapshot clone NAME \(served.name), then take a snapshot of the clone")
        }
        config = try await SnapshotSettings.config(of: [volume], core)
        var generator = SystemRandomNumberGenerator()
        snapshot = Snapshot(
            volume, id: VolumeID(using: &generator),
            takenMs: Int64(now.timeIntervalSince1970 * 1_000), description: spec.description)
        try await checkNames()
        try await checkMigration()
        let offers = try await offers()
        snapshot.disks = offers.disks
        if offers.values.contains(where: { $0.disk?.isZFS == true }) {
            try await core.require(.zfs)
        }
        if offers.values.allSatisfy({ $0.isHealed != nil }) {
            snapshot.unhealed = offers.filter { $1.isHealed == false }.keys.sorted()
        }
    }

    /// Returns the timestamp in GD2's format: `_GMT_2026_01_31_23_59_59`.
    static func suffix(_ date: Date) -> String {
        let text = date.formatted(.iso8601).prefix(19)
        return "_GMT_" + String(text.map { $0.isNumber ? $0 : "_" })
    }

    private func checkNames() async throws(GD2Error) {
        let taken = try await core.takenNames(Snapshot.feature)
        // `/v1/snapshots/config` is the route for the settings.
        guard "\(name)" != "config" else {
            throw GD2Error(.invalid, "snapshot name \"config\" is reserved; choose another name")
        }
        let limit = config.limits(of: "\(volume.name)").hard
        if taken["\(name)"] != nil {
            throw GD2Error(.conflict, "snapshot \(name) already exists; choose another name")
        }
        guard taken.values.count(where: { $0 == volume.id }) < limit || config.autoDeletes else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) has reached its limit of \(limit.counted("snapshot")); "
                    + "delete a snapshot first (see glustercli snapshot list \(volume.name))")
        }
    }

    /// The barrier does not cover a file that is moving between bricks.
    private func checkMigration() async throws(GD2Error) {
        guard volume.head.state == .started,
            let task = volume.head.tasks?[MigrationCalls.task], !task.isStopped
        else { return }
        let refusal = "cannot take a snapshot of volume \(volume.name)"
        let answers = await core.query(
            MigrationCalls.isRunning, volume.id, on: task.peers(of: volume.topology))
        // Older versions do not support this query and return `conflict`.
        try core.requireAll(
            answers.filter {
                if case .failure(let error) = $1 { error.code != .conflict } else { false }
            }, or: refusal)
        guard answers.values.contains(where: { (try? $0.get()) == true }) else { return }
        let command = task.leaving == nil ? "rebalance" : "remove-brick"
        throw GD2Error(
            .conflict,
            "\(refusal): files are moving between its bricks; wait for the migration to finish "
                + "(glustercli volume \(command) \(volume.name) status), then try again")
    }

    private func offers() async throws(GD2Error) -> [Int: SnapshotSupport] {
        let refusal = "cannot take a snapshot of volume \(volume.name)"
        guard volume.topology.thinArbiter == nil else {
            throw GD2Error(
                .invalid,
                "\(refusal): snapshots are not supported on volumes with a thin arbiter")
        }
        let offers = try await core.copyOffers(of: volume, or: refusal)
        for brick in volume.topology.bricks {
            guard let offer = offers[brick.index], let pool = offer.pool else { continue }
            guard let use = offer.poolUse else {
                throw GD2Error(
                    .unavailable,
                    "\(refusal): LVM does not report the usage of thin pool \(pool) on "
                        + "\(core.peerName(brick.peer)); check the pool with lvs")
            }
            guard use >= PoolHealth.fullPercent else { continue }
            throw GD2Error(
                .conflict,
                "\(refusal): thin pool \(pool) on \(core.peerName(brick.peer)) is \(Int(use))% "
                    + "full; extend it (lvextend), or delete snapshots first")
        }
        return offers
    }

    /// Only takes the snapshot, and ignores `auto-delete` and `activate-on-create`.
    func take(for call: RouteCall) async throws(GD2Error) {
        let stages: [StepName] =
            volume.head.state == .started
            ? [.barrierOn, .takeCopies, .barrierOff] : [.takeCopies]
        let input = SnapshotStep(snapshot: snapshot.id, disks: snapshot.disks)
        var steps: [Step] = []
        for (stage, step) in stages.enumerated() {
            steps += try Step.each(step, volume, input, stage: stage)
        }
        let change = FeatureChange(
            operation: SnapshotOperation.create.rawValue, steps: steps,
            records: ["\(name)": try snapshot.encoded()], taken: ["\(name)"])
        try await core.execute(change, Snapshot.feature, of: volume, for: call)
    }

    func execute(for call: RouteCall) async throws(GD2Error) {
        try await take(for: call)
        do {
            if let old = try await displaced() { try await old.delete(for: call) }
            if config.activatesOnCreate {
                try await SnapshotChange(snapshot, name, core).activate(for: call)
            }
        } catch {
            throw GD2Error(
                error.code,
                "snapshot \(name) was created, but a later step failed (auto-deleting an older "
                    + "snapshot or activating the new one): \(error.message)", fields: error.fields)
        }
    }

    /// Returns the snapshot that `auto-delete` removes to make space. As in glusterd, it removes at
    /// most one.
    func displaced() async throws(GD2Error) -> SnapshotChange? {
        guard config.autoDeletes else { return nil }
        let others = try await SnapshotCatalog(core: core).snapshots(of: volume).filter {
            $0.value.id != snapshot.id
        }
        guard others.count >= config.limits(of: "\(volume.name)").soft,
            let oldest = others.min(by: { $0.value.takenMs < $1.value.takenMs })
        else { return nil }
        return try SnapshotChange(oldest.value, Snapshot.name(oldest.key), core)
    }
}

import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import StoreSchema
import Synchronization

/// Advances the counters of this node's bricks, and finds the bricks that were reverted to an old
/// image (docs/operators/nodes.md).
final class CounterWatcher: Sendable {
    private let unixMs: @Sendable () -> Int64
    /// The counters that last needed no work. While they stay the same, the store is not read.
    private let settled = Mutex<[BrickID: BrickCounter]?>(nil)

    init(unixMs: @escaping @Sendable () -> Int64 = ServiceClock.system.unixMs) {
        self.unixMs = unixMs
    }

    var reconcilers: [ControlReconciler] {
        let counting = ControlReconciler.periodic(
            "brick-counters", summary: "Advances the counters that reveal reverted bricks.",
            every: SurveyLimits.countEvery
        ) { try await self.advance(on: $0, $1) }
        let checking = ControlReconciler.periodic(
            "reverted-bricks", summary: "Rebuilds bricks that were reverted to an old image."
        ) { try await self.check(on: $0, $1) }
        return [counting, checking]
    }

    func advance(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        // An image that includes the machine's memory also reverts `settled`.
        settled.withLock { $0 = nil }
        // An older gd2-brickd would restore a snapshot together with its counter.
        do throws(GD2Error) { try await core.require(.dependents) } catch {
            if error.code == .conflict { return }
            throw error
        }
        guard let counters = try await NodeCounters.read(on: node, core) else { return }
        let records = try await RevertedBrick.table.all(core)
        var (published, changes) = ([BrickID: Int](), [CounterCalls.Change]())
        for volume in try await core.volumes() {
            for brick in volume.bricks(of: node) {
                published[brick.id] = counters.published[brick.id]
                guard let found = counters.onDisk[brick.id],
                    counters.isReverted(brick) != true
                        || hasExpired(records[RevertedBrick.key(of: brick)])
                else { continue }
                let next: Int = max(found.value ?? 0, published[brick.id] ?? 0) &+ 1
                changes.append(
                    CounterCalls.Change(
                        volume: volume.id, brick: brick.id, found: found.value, next: next))
            }
        }
        for start in stride(from: 0, to: changes.count, by: SurveyLimits.countersAtOnce) {
            let batch = Array(changes[start...].prefix(SurveyLimits.countersAtOnce))
            let answer = await core.perform(CounterCalls.advance, batch, on: [node])[node]
            if case .success(let synced) = answer { published.merge(synced) { $1 } }
        }
        guard published != counters.published else { return }
        try await BrickCounter.table(of: node).set(BrickCounter.key, published, core)
    }

    func check(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let answer = await core.query(CounterCalls.read, true, on: [node])[node]
        guard case .success(let found) = answer, settled.withLock({ $0 != found }),
            let counters = try await NodeCounters.read(on: node, core)
        else { return }
        var known = try await RevertedBrick.table.all(core).filter { $0.key.hasPrefix("\(node)/") }
        var isSettled = true
        for volume in try await core.volumes() {
            for brick in volume.bricks(of: node) {
                let key = RevertedBrick.key(of: brick)
                let old = known.removeValue(forKey: key)
                guard let counter = counters.onDisk[brick.id] else { continue }
                var state: RevertedBrick.State? = counter.hasOldFiles ? .rebuilt : nil
                if counters.isReverted(brick) == true {
                    if case .kept? = old?.state { continue }
                    isSettled = false
                    guard volume.isUp(brick) else { continue }
                    let repair = ReversionRepair(brick: brick, volume: volume, core: core)
                    state = await repair.run(counter, nowMs: unixMs())
                }
                // The old files of shared storage are too small for a warning.
                if state == .rebuilt, volume.isSharedStorage { state = nil }
                let new: RevertedBrick? = state.map { RevertedBrick($0) }
                if new != old { try await RevertedBrick.table.set(key, new, core) }
            }
        }
        for key in known.keys { try await RevertedBrick.table.set(key, nil, core) }
        if isSettled { settled.withLock { $0 = counters.onDisk } }
    }

    private func hasExpired(_ record: RevertedBrick?) -> Bool {
        guard case .kept(let sinceMs)? = record?.state else { return false }
        return sinceMs < unixMs() - SurveyLimits.reversionWarningMs
    }
}

/// One node's counters, in the store and on its disks.
struct NodeCounters: Sendable {
    let published: [BrickID: Int]
    let onDisk: [BrickID: BrickCounter]

    /// Returns nil if gd2-brickd is down or too old. Ignores the counters in a restored store.
    static func read(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> Self? {
        let records = try await BrickCounter.table(of: node).current(core)
        let answer = await core.query(CounterCalls.read, true, on: [node])[node]
        guard case .success(let found) = answer else { return nil }
        return Self(published: records[BrickCounter.key] ?? [:], onDisk: found)
    }

    /// Nil if that is unknown.
    func isReverted(_ brick: Brick) -> Bool? {
        onDisk[brick.id]?.isReverted(from: published[brick.id])
    }
}

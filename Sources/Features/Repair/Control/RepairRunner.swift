import EventLoops
import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema
import Synchronization

/// Rebuilds the bricks of nodes and devices that have failed for long enough.
///
/// A few nodes time the failures independently, so the timers survive the loss of one of them. The
/// first of those nodes with a running gd2-rest acts. It surveys the cluster again before each
/// replacement.
final class RepairRunner: Sendable {
    private struct Memory {
        var timers = FailureTimers()
        var refusals: [BrickID: RebuildRefusal] = [:]
    }

    static let task = "repair"

    private let clock: ServiceClock
    private let memory = Mutex(Memory())

    init(clock: ServiceClock = .system) { self.clock = clock }

    var reconciler: ControlReconciler {
        .periodic(
            Self.task,
            summary: "Rebuilds the bricks of failed nodes and devices if automatic repair is on.",
            deadline: .seconds(900)
        ) {
            try await self.run(on: $0, $1)
        }
    }

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let candidates = Set(try await core.peers().values.filter { !$0.isWitness }.map(\.id))
        let watchers = try await core.workers(RepairLimits.watchers, among: candidates)
        guard watchers.contains(node),
            try await core.volumes().contains(where: \.hasBricksOnDevices)
        else { return forget() }
        for attempt in 0...RepairLimits.attemptsPerRun {
            var record = try await RepairRecord(core)
            guard let config = record.config else {
                forget()
                if !record.isIdle { try await Self.removeLeftovers(core) }
                return
            }
            guard !core.holdsFailover else { return }
            let survey = try await observe(core)
            guard !survey.failures.isEmpty || !record.isIdle,
                await Self.actingNode(among: watchers, core) == node
            else { return }
            let tracker = RebuildTracker(survey: survey, core: core)
            record.rebuilds = try await tracker.advance(record.rebuilds)
            let open = record.rebuilds
            let healing = open.count { tracker.canFinish($0, among: open) }
            let decision = await decide(survey, config, healing: healing, core)
            try await publish(decision.stop, survey, on: node, over: record.status, core)
            guard attempt < RepairLimits.attemptsPerRun, let item = decision.next else { return }
            // An overload may have begun during the survey.
            guard !core.holdsFailover else { return }
            try await rebuild(item, without: survey.downNodes, seen: record, core)
        }
    }

    /// Removes the records of a run that overlapped with `repair disable`.
    private static func removeLeftovers(_ core: any VolumeCore) async throws(GD2Error) {
        try await RepairRecord.update(core) { record in
            guard record.config == nil else { return }
            let keys = [RepairRecord.statusKey] + record.rebuilds.map(\.key)
            try await RepairRecord.remove(keys, core)
        }
    }

    private func forget() { memory.withLock { $0 = Memory() } }

    private func observe(_ core: any VolumeCore) async throws(GD2Error) -> FailureSurvey {
        let survey = try await FailureSurvey(core)
        let now = FailureTimers.Start(time: clock.now(), unixSeconds: clock.unixMs() / 1_000)
        let parts = Array(survey.failures.keys)
        let bricks = survey.damagedVolumes.flatMap(\.topology.bricks)
        let lost = Set(bricks.filter { survey.failure(of: $0) != nil }.map(\.id))
        memory.withLock { memory in
            memory.timers.observe(parts, at: now)
            memory.refusals = memory.refusals.filter { lost.contains($0.key) }
        }
        return survey
    }

    /// A node's lease shows only that its gd2-store is running.
    private static func actingNode(among watchers: [PeerID], _ core: any VolumeCore) async
        -> PeerID?
    {
        for node in watchers {
            let answer = await core.query(TaskCalls.list, TaskFilter(name: task), on: [node])[node]
            guard case .success(let list) = answer else { continue }
            if list.tasks.contains(where: { $0.state != .paused }) { return node }
        }
        return watchers.first
    }

    private func decide(
        _ survey: FailureSurvey, _ config: RepairConfig, healing: Int, _ core: any VolumeCore
    ) async -> RepairDecision {
        let known = memory.withLock { $0 }
        let expired = known.timers.expired(after: .seconds(config.afterSeconds))
        guard !expired.isEmpty else { return RepairDecision() }
        return RepairDecision(
            await RebuildPlan(examining: survey, core), expired: expired, healing: healing,
            atOnce: config.atOnce ?? RepairLimits.atOnceDefault, refusals: known.refusals,
            now: clock.now())
    }

    /// Writes to the store only if the status has changed.
    private func publish(
        _ stop: RepairRecord.Stop?, _ survey: FailureSurvey, on node: PeerID,
        over old: RepairRecord.Status?, _ core: any VolumeCore
    ) async throws(GD2Error) {
        var stop = stop
        if stop?.blocker.fix != nil {
            do { try await core.require(.dependents) } catch { stop?.blocker.fix = nil }
        }
        let known = memory.withLock { $0 }
        let failures = survey.failures.map { part, bricks in
            let (name, cause) = survey.describe(part)
            return RepairRecord.Failure(
                name: name, cause: cause, bricks: bricks,
                since: known.timers.starts[part]?.unixSeconds ?? 0)
        }
        let refusals = known.refusals.sorted { $0.key < $1.key }.prefix(RepairLimits.entriesStored)
        let status = RepairRecord.Status(
            node: node,
            failures: Array(
                failures.sorted { $0.name < $1.name }.prefix(RepairLimits.entriesStored)),
            stop: stop,
            refusals: Dictionary(uniqueKeysWithValues: refusals.map { ($0.key, $0.value.message) }))
        let new: RepairRecord.Status? = failures.isEmpty ? nil : status
        guard new != old else { return }
        try await RepairRecord.update(core) { record in
            guard record.config != nil, record.status == old else { return }
            guard let new else {
                return try await RepairRecord.remove([RepairRecord.statusKey], core)
            }
            if let blocker = new.stop?.blocker, blocker.kind != old?.stop?.blocker.kind {
                let data = ["reason": blocker.reason]
                let event = FeatureEvent("repair.stopped", gluster: nil, data: data)
                try await core.emit([event], of: nil)
            }
            try await RepairRecord.store(new, as: RepairRecord.statusKey, core)
        }
    }

    /// The request fails if it would lose data, or if the node to be fenced has just returned.
    private func rebuild(
        _ item: RebuildPlan.Item, without downNodes: Set<PeerID>, seen: RepairRecord,
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        var request = ReplaceBrickReq(
            oldPeer: "\(item.brick.peer)", oldPath: "\(item.brick.path)", newPeer: nil, newPath: nil
        )
        request.fence = item.fence.isEmpty ? nil : item.fence.map(\.description)
        request.excludePeers = downNodes.sorted().map(\.description)
        let intent = RepairRecord.Rebuild(volume: item.volume.id, old: item.brick)
        // Two nodes can act for a moment while one takes over from the other.
        try await RepairRecord.update(core) { record in
            guard record.config == seen.config, record.rebuilds == seen.rebuilds else { return }
            try await RepairRecord.store(intent, as: intent.key, core)
            await replace(item, request, core)
        }
    }

    private func replace(
        _ item: RebuildPlan.Item, _ request: ReplaceBrickReq, _ core: any VolumeCore
    ) async {
        let call = RouteCall(caller: RepairRecord.feature, parameters: [:])
        var refusal: String?
        do { try await core.replaceBrick(request, of: item.volume, for: call) } catch {
            refusal = error.message
        }
        let now = clock.now()
        memory.withLock { [refusal] memory in
            memory.timers.skipGap(until: now)
            guard let refusal else { return }
            memory.refusals[item.brick.id, default: RebuildRefusal()].add(refusal, at: now)
        }
    }
}

extension RebuildPlan {
    /// Completes the survey with the facts that need queries to nodes.
    init(examining start: FailureSurvey, devices: DeviceInventory? = nil, _ core: any VolumeCore)
        async
    {
        var survey = start
        await survey.findNewBricks(in: start.damagedVolumes, core)
        await survey.probeDownNodes(core)
        self.init(survey, devices: devices)
    }
}

import Feature
import GD2Error
import GlusterModel
import VolumeData

/// When the heal of new bricks has finished, clears their fill mark and restores the quorum of
/// their set. If there are no new bricks, a run costs one local request.
struct FillWatcher: Sendable {
    private let stalled = StalledFills()

    var reconciler: ControlReconciler {
        .periodic("new-bricks", summary: "Follows the heal of new bricks until it has finished.") {
            try await self.run(on: $0, $1)
        }
    }

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        var failures = try await clearMarks(on: node, core)
        let raised = try await core.startedVolumes().filter { $0.head.unhealed != nil }
        let due = raised.filter { !Self.raisedSets(of: $0, on: node).isEmpty }
        failures += await Array(due.shuffled().prefix(SurveyLimits.fillsAtOnce)).gather { volume in
            await Self.failures(of: volume) {
                try await Self.restoreQuorum(of: volume, on: node, core)
            }
        }
        if let failure = failures.min(by: { $0.message < $1.message }) { throw failure }
    }

    /// One volume's failure must not delay the other volumes.
    private static func failures(of volume: Volume, _ body: () async throws -> Void) async
        -> [GD2Error]
    {
        do { try await body() } catch {
            let cause = GD2Error(converting: error)
            return [GD2Error(cause.code, "volume \(volume.name): \(cause.message)")]
        }
        return []
    }

    private static func raisedSets(of volume: Volume, on node: PeerID) -> [[Brick]] {
        volume.topology.subvolumes.map(Array.init).filter { set in
            set.contains { $0.peer == node }
                && set.contains { volume.head.unhealed?.contains($0.index) == true }
        }
    }

    private static func restoreQuorum(of volume: Volume, on node: PeerID, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let sets = raisedSets(of: volume, on: node)
        var survey = CopySurvey(of: sets, in: volume)
        await survey.run(core) { _ in true }
        let healed = Set(sets.flatMap { survey.copies(of: $0).healed })
            .intersection(volume.head.unhealed ?? [])
        guard !healed.isEmpty else { return }
        // After a failure the quorum stays raised, and the next run tries again.
        do { try await core.markHealed(healed, of: volume) } catch {
            // Every node of the set makes this change, so conflicts are normal.
            if error.code != .conflict { throw error }
        }
    }

    private func clearMarks(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error)
        -> [GD2Error]
    {
        // The doctor reports a gd2-brickd that is down, and an older one sets no marks.
        let answer = await core.query(CopyCalls.unfilled, false, on: [node])[node]
        guard case .success(let paths) = answer else { return [] }
        stalled.forget(except: paths)
        guard !paths.isEmpty else { return [] }
        let volumes = try await core.startedVolumes()
        // A survey can take seconds.
        let due = volumes.filter { $0.bricks(of: node).contains { paths.contains($0.path) } }
            .shuffled().prefix(SurveyLimits.fillsAtOnce)
        return await Array(due).gather { volume -> [GD2Error] in
            let bricks = volume.bricks(of: node).filter { paths.contains($0.path) }
            return await Self.failures(of: volume) {
                try await self.follow(bricks, in: volume, on: node, core)
            }
        }
    }

    private func follow(
        _ bricks: [Brick], in volume: Volume, on node: PeerID, _ core: any VolumeCore
    ) async throws(GD2Error) {
        let indices = Set(bricks.map(\.index))
        guard volume.topology.layout != .distribute else {
            if try await Self.hasAllDirectories(volume, core) {
                try await Self.markFilled(indices, of: volume, on: node, core)
            }
            return
        }
        let sets = volume.topology.subvolumes.filter { $0.contains(where: bricks.contains) }
        var survey = CopySurvey(of: sets.map(Array.init), in: volume)
        survey.resume(stalled.nameChecks(of: bricks))
        await survey.run(core) { $0.newlyFilled.isSuperset(of: indices) }
        stalled.keep(survey.nameChecks, of: bricks)
        let filled = survey.newlyFilled.intersection(indices)
        if !filled.isEmpty { try await Self.markFilled(filled, of: volume, on: node, core) }
        // A brick that never heals must not keep the next one from its full heal.
        var failure: GD2Error?
        for brick in bricks where !filled.contains(brick.index) {
            do throws(GD2Error) {
                if survey.seeminglyFilled.contains(brick.index) {
                    try await stalled.healMissingNames(brick, of: volume, core)
                } else {
                    try await stalled.check(brick, of: volume, survey.reports, core)
                }
            } catch { failure = failure ?? error }
        }
        if let failure { throw failure }
    }

    /// Without replicas, nothing heals an emptied brick. DHT then hides every directory whose name
    /// hashes to it (``TopDirectories``), including the files that the other bricks have there.
    /// The nodes take turns, because DHT can change the mode of a directory that two clients create
    /// at once (docs/internals/growth.md).
    private static func hasAllDirectories(_ volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> Bool
    {
        // With NUFA or switch, the mount cannot tell whether a brick is connected.
        guard core.reportedOnline(of: volume).isSuperset(of: volume.topology.bricks.map(\.id))
        else { return false }
        for peer in Set(volume.topology.bricks.map(\.peer)).sorted() {
            let answer = await core.perform(MDSCalls.refill, .init(volume), on: [peer])[peer]
            guard try answer?.get() == true else { return false }
        }
        return true
    }

    /// After a failure the mark stays, and the next run tries again.
    private static func markFilled(
        _ indices: Set<Int>, of volume: Volume, on node: PeerID, _ core: any VolumeCore
    ) async throws(GD2Error) {
        _ = try await core.perform(
            CopyCalls.markFilled, .init(volume: volume.id, indices: indices), on: [node])[node]?
            .get()
    }
}

import Feature
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

extension NodeBricks {
    /// By index. Bricks that are offline, or whose node does not answer, are missing.
    func running(_ bricks: [Brick], of volume: Volume) async -> [Int: RunningBrick] {
        let view = local.mirror.view
        let stored = view.identity.flatMap { view.values[$0.keys.clusterOptions] }
        let options = stored.flatMap {
            try? RecordCoding.decode(StoredOptions.self, from: $0.value)
        }
        let subject = RestartQuestion.Subject(
            volume: volume.id, clusterOptions: options?.options ?? [:])
        return await query(RestartQuestion.bricks, subject, on: Set(bricks.map(\.peer))).values
            .reduce(
                into: [:]) { all, answer in
                all.merge((try? answer.get()) ?? [:]) { $1 }
            }
    }

    /// Returns when they are online again.
    func restart(_ bricks: [Brick], of volume: Volume) async throws {
        let answers = await perform(
            RestartQuestion.restart, [volume.id: bricks.map(\.index)], on: Set(bricks.map(\.peer)))
        for answer in answers.values { _ = try answer.get() }
        let end = ContinuousClock.now + Limits.maintenanceWait
        while ContinuousClock.now < end {
            let found = await running(bricks, of: volume)
            if bricks.allSatisfy({ found[$0.index]?.needsRestart == false }) { return }
            try await Task.sleep(for: Limits.maintenancePoll)
        }
        throw GD2Error(
            .timedOut,
            "not all bricks of volume \(volume.name) are back yet: see glustercli volume status "
                + "\(volume.name)"
        )
    }
}

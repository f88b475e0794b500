import Feature
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

extension NodeBricks {
    /// Returns the running bricks by index. Omits offline bricks and bricks on unreachable nodes.
    func running(_ bricks: [Brick], of volume: Volume) async -> [Int: RunningBrick] {
        let view = local.mirror.view
        let stored = view.identity.flatMap { view.values[$0.keys.clusterOptions] }
        let options = stored.flatMap {
            try? RecordCoding.decode(StoredOptions.self, from: $0.value)
        }
        let subject = RestartCalls.Subject(
            volume: volume.id, clusterOptions: options?.options ?? [:])
        return await query(RestartCalls.bricks, subject, on: Set(bricks.map(\.peer))).values
            .reduce(
                into: [:]) { all, answer in
                all.merge((try? answer.get()) ?? [:]) { $1 }
            }
    }

    /// Restarts the bricks and waits until they are back online.
    func restart(_ bricks: [Brick], of volume: Volume) async throws {
        let answers = await perform(
            RestartCalls.restart, [volume.id: bricks.map(\.index)], on: Set(bricks.map(\.peer)))
        for answer in answers.values { _ = try answer.get() }
        let end = ContinuousClock.now + Limits.maintenanceWait
        while ContinuousClock.now < end {
            let found = await running(bricks, of: volume)
            if bricks.allSatisfy({ found[$0.index]?.needsRestart == false }) { return }
            try await Task.sleep(for: Limits.maintenancePoll)
        }
        throw GD2Error(
            .timedOut,
            "timed out waiting for the bricks of volume \(volume.name) to come back online; see "
                + "glustercli volume status \(volume.name)"
        )
    }
}

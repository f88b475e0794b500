import BrickFormat
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import StoreSchema

/// Rebuilds the list of limits of a restored volume from the xattrs on its bricks. The bricks
/// enforce the limits in the meantime.
enum LimitRecovery {
    /// The quota task's command until the list is complete.
    private static let command = "recover-limits"

    static let reconciler = ControlReconciler(
        "quota-limits", summary: "Reads the quota limits of restored volumes from their bricks.",
        schedule: .every(.seconds(15)), deadline: .seconds(3_600)
    ) { context in
        var runs: [ReconcilerRun] = []
        for volume in try await context.core.startedVolumes() where isPending(volume) {
            let workers = try await context.core.workers(1, among: QuotaRoutes.peers(of: volume))
            guard workers.contains(context.node) else { continue }
            runs.append(ReconcilerRun(volume) { try await recover(volume, context.core) })
        }
        return runs
    }

    static func isPending(_ volume: Volume) -> Bool {
        volume.head.tasks?[QuotaLimits.feature]?.command == command && QuotaOption.isOn(volume)
    }

    /// Marks a volume that is about to return to the store. Returns notes for the plan.
    static func request(for volume: inout Volume, _ core: any VolumeCore) async throws(GD2Error)
        -> [String]
    {
        guard QuotaOption.isOn(volume) else { return [] }
        do throws(GD2Error) { try await core.require(.dependents) } catch {
            guard error.code == .conflict else { throw error }
            return ["quota limits would be enforced but not listed; upgrade all nodes first"]
        }
        volume.head.tasks?[QuotaLimits.feature]?.command = command
        return ["the quota limits would be read from the bricks once the volume is started"]
    }

    /// Keeps the limits that at least half of the readable bricks have, because a brick may have
    /// been offline when a limit was changed or removed.
    static func recover(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        let bricks = volume.topology.bricks.filter(volume.isUp)
        var votes: [String: [QuotaLimits: Int]] = [:]
        var failures: [GD2Error] = []
        for brick in bricks {
            do throws(GD2Error) {
                for (gfid, limits) in try await scan(brick, of: volume, core) {
                    votes[gfid, default: [:]][limits, default: 0] += 1
                }
            } catch { failures.append(error) }
        }
        let read = bricks.count - failures.count
        if let failure = failures.first, failures.count > read { throw failure }
        var found: [String: QuotaLimits?] = [:]
        for (gfid, counts) in votes {
            let holders: Int = counts.values.reduce(0, +)
            guard 2 * holders >= read, let best = counts.max(by: { $0.value < $1.value })
            else { continue }
            found[gfid] = .some(best.key)
        }
        let current = try await core.volume("\(volume.id)")
        guard read > 0, isPending(current), var task = current.head.tasks?[QuotaLimits.feature]
        else { return }
        try await core.setRecords(found, QuotaLimits.feature, of: current)
        task.command = QuotaRoutes.countCommand
        let call = RouteCall(caller: QuotaLimits.feature, parameters: [:])
        try await core.setTask(task, for: QuotaLimits.feature, of: current, events: [], for: call)
    }

    private static func scan(_ brick: Brick, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> [String: QuotaLimits]
    {
        let refusal = "cannot read the quota limits on \(core.name(of: brick))"
        var found: [String: QuotaLimits] = [:]
        var start = 0
        while start < LimitCalls.Scan.buckets {
            let query = LimitCalls.Scan(volume: volume.id, brick: brick.id, start: start)
            switch await core.query(LimitCalls.scan, query, on: [brick.peer])[brick.peer] {
            case .success(let page):
                found.merge(page.limits) { $1 }
                start = max(page.next, start + 1)
            case .failure(let error): throw GD2Error(error.code, "\(refusal): \(error.message)")
            case nil: throw GD2Error(.unavailable, "\(refusal): the node is unreachable")
            }
        }
        return found
    }
}

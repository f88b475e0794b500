import Feature
import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

enum RepairRoutes {
    static let all: [FeatureRoute] = [
        API.repairStatus.read { _, core in
            try await status(core, unixSeconds: Int64(Date().timeIntervalSince1970))
        },
        API.repairPlan.read { _, core in try await plan(core) },
        API.repairEnable.change(plan: planEnable) { request, _, core in
            try await RepairRecord.store(valid(request), as: RepairRecord.configKey, core)
        },
        API.repairDisable.change(plan: planDisable) { _, core in
            let keys = try await core.settings(RepairRecord.feature).keys
            let others = keys.filter { $0 != RepairRecord.configKey }
            try await RepairRecord.remove([RepairRecord.configKey] + others, core)
        },
    ]

    static func status(_ core: any VolumeCore, unixSeconds now: Int64) async throws(GD2Error)
        -> RepairInfo
    {
        try await core.require(.repair)
        let record = try await RepairRecord(core)
        guard let config = record.config else { return RepairInfo(state: .disabled) }
        var info = RepairInfo(state: .idle)
        info.config = config
        // Without bricks on devices, no node updates the record.
        let volumes = try await core.volumes().filter(\.hasBricksOnDevices)
        guard !volumes.isEmpty else { return info }
        for rebuild in record.rebuilds {
            guard let volume = volumes.first(where: { $0.id == rebuild.volume }),
                let new = rebuild.new
            else { continue }
            info.rebuilding.append(
                RebuildInfo(
                    volume: "\(volume.name)", brick: core.name(of: rebuild.old),
                    to: "\(core.peerName(new.peer)):\(new.space?.device ?? "")"))
        }
        if let status = record.status {
            (info.state, info.node) = (.waiting, core.peerName(status.node))
            info.failures = status.failures.map { failure in
                let elapsed = max(0, Int(now) &- Int(failure.since))
                return RepairFailure(
                    name: failure.name, cause: failure.cause, bricks: failure.bricks,
                    secondsLeft: max(0, config.afterSeconds &- elapsed))
            }
        }
        if !info.rebuilding.isEmpty { info.state = .rebuilding }
        if let blocker = record.status?.stop?.blocker {
            info.state = .stopped
            (info.reason, info.next, info.command) = (blocker.reason, blocker.next, blocker.command)
        }
        return info
    }

    static func plan(_ core: any VolumeCore) async throws(GD2Error) -> RepairPlanInfo {
        let survey = try await FailureSurvey(core)
        // A real replacement also queries its targets, and prefers those that can keep their trash.
        var devices = survey.inventory
        if !survey.failures.isEmpty {
            let usable = devices.entries.values.filter { !$0.isInMaintenance }
            let peers = Set(usable.map(\.device.peer)).subtracting(survey.downNodes)
            await devices.survey(peers, core)
        }
        let plan = await RebuildPlan(examining: survey, devices: devices, core)
        let refusals = try await RepairRecord(core).status?.refusals ?? [:]
        let bricks = plan.items.map { item in
            RebuildInfo(
                volume: "\(item.volume.name)", brick: core.name(of: item.brick), to: item.target,
                blocker: item.blocker?.reason ?? refusals[item.brick.id])
        }
        var info = RepairPlanInfo(
            blocker: bricks.isEmpty ? nil : plan.blocker?.reason, bricks: bricks)
        let planned: [Brick] = plan.items.compactMap(\.planned)
        let losses = TrashForecast(planned, from: [], devices, core).lossesWhenFilled
        if !losses.isEmpty { info.losses = losses }
        return info
    }

    private static func valid(_ request: RepairConfig) throws(GD2Error) -> RepairConfig {
        guard RepairLimits.afterSeconds.contains(request.afterSeconds) else {
            throw GD2Error(
                .invalid,
                "invalid repair delay of \(request.afterSeconds) s: expected 10 seconds to 30 days")
        }
        let atOnce = request.atOnce ?? RepairLimits.atOnceDefault
        guard RepairLimits.atOnce.contains(atOnce) else {
            throw GD2Error(
                .invalid,
                "invalid number of concurrent rebuilds \(atOnce): expected 1 to "
                    + "\(RepairLimits.atOnce.upperBound)")
        }
        return RepairConfig(afterSeconds: request.afterSeconds, atOnce: atOnce)
    }

    private static func planEnable(_ request: RepairConfig, _: RouteCall, _ core: any VolumeCore)
        async throws -> DryRunInfo
    {
        let config = try valid(request)
        guard try await RepairRecord(core).config != config else { return DryRunInfo(changes: []) }
        let delay = Int64(config.afterSeconds).durationText
        let change = PendingChange(
            .set, "cluster",
            "the bricks of failed nodes and devices would be rebuilt \(delay) after "
                + "the failure, \(config.atOnce ?? RepairLimits.atOnceDefault) at a time")
        let lost = try await FailureSurvey(core).failures.values.reduce(0, +)
        let note =
            "some nodes or devices have already failed, affecting \(lost.counted("brick")); "
            + "to see what would be rebuilt, run glustercli repair plan"
        return DryRunInfo(changes: [change], notes: lost == 0 ? [] : [note])
    }

    private static func planDisable(_: RouteCall, _ core: any VolumeCore) async throws -> DryRunInfo
    {
        let isEnabled = try await core.settings(RepairRecord.feature)[RepairRecord.configKey] != nil
        let change = PendingChange(.stop, "cluster", "automatic repair would be disabled")
        return DryRunInfo(changes: isEnabled ? [change] : [])
    }
}

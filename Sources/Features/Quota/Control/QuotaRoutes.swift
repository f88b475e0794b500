import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import RESTAPI

/// The routes that enable and disable quota. GD2's client has the first one, but its server
/// implements none.
enum QuotaRoutes {
    static let countCommand = "count"

    static let all: [FeatureRoute] = [
        API.quotaEnable.change(plan: planEnable) { try await enable($0, $1) },
        API.quotaDisable.change(plan: planDisable) { call, core in
            let volume = try await enabled(call, core)
            try await core.setOptions(QuotaOption.whenOff, of: volume, for: call)
            let count = try await forgetLimits(of: volume, core)
            if count > 0 || LimitRecovery.isPending(volume) {
                // One event covers all directories, because there can be thousands.
                let plan = DryRunInfo(changes: [lossOfAllLimits(of: volume)])
                await core.reportLosses(in: plan, of: volume)
            }
            await startCrawls(of: volume, core)
        },
        API.quotaStatus.read { call, core in
            try await status(of: core.volume(call.volume), core)
        },
    ]

    static func enable(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error) {
        let volume = try await enabling(call, core)
        // An interrupted `disable` may have left records behind.
        try await forgetLimits(of: volume, core)
        // The task ID is the quota version, which separates new quota xattrs from old ones.
        let task = task(of: volume, version: volume.quotaVersion + 1)
        try await core.setTask(
            task, for: QuotaLimits.feature, of: volume, events: [], for: call)
        try await core.setOptions(QuotaOption.whenOn, of: volume, for: call)
        await startCrawls(of: volume, core)
    }

    /// Returns the number of directories that had limits.
    @discardableResult
    private static func forgetLimits(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> Int {
        let known = try await LimitList(volume, core).records()
        guard !known.isEmpty else { return 0 }
        try await core.setRecords(
            known.mapValues { _ in QuotaLimits?.none }, QuotaLimits.feature, of: volume)
        return known.values.count { !$0.isEmpty }
    }

    private static func task(of volume: Volume, version: Int) -> VolumeTask {
        VolumeTask(
            id: "\(version)", command: countCommand, startedMs: Int64(time(nil)) * 1_000,
            for: volume.topology)
    }

    /// A node that misses this call starts its crawls automatically within 30 seconds.
    private static func startCrawls(of volume: Volume, _ core: any VolumeCore) async {
        _ = await core.perform(CrawlCalls.start, volume.id, on: peers(of: volume))
    }

    static func peers(of volume: Volume) -> Set<PeerID> { Set(volume.topology.bricks.map(\.peer)) }

    private static func status(of volume: Volume, _ core: any VolumeCore) async -> QuotaStatus {
        let isOn = QuotaOption.isOn(volume)
        guard volume.hasQuotaXattrs else {
            return QuotaStatus(volume: "\(volume.name)", isEnabled: isOn, bricks: [])
        }
        let answers = await core.query(CrawlCalls.progress, volume.id, on: peers(of: volume))
        let crawls = volume.topology.bricks.map { brick in
            var crawl = BrickCrawl(brick: "", state: .unknown)
            switch answers[brick.peer] {
            case .success(let known): crawl = known[brick.index] ?? crawl
            case .failure(let error): crawl.message = error.message
            case nil: break
            }
            crawl.brick = core.place(of: brick)
            return crawl
        }
        return QuotaStatus(volume: "\(volume.name)", isEnabled: isOn, bricks: crawls)
    }

    // MARK: Preconditions

    private static func enabling(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await core.startedVolume(call.volume)
        guard !QuotaOption.isOn(volume) else {
            throw GD2Error(.conflict, "quota is already enabled on volume \(volume.name)")
        }
        let removals = await status(of: volume, core).bricks.filter { $0.state == .running }
        guard removals.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot enable quota on volume \(volume.name): old quota metadata is still being "
                    + "removed from \(removals.map(\.brick).joined(separator: ", ")); "
                    + "wait for the cleanup to finish "
                    + "(glustercli quota status \(volume.name)), "
                    + "then try again"
            )
        }
        return volume
    }

    static func enabled(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await core.startedVolume(call.volume)
        guard QuotaOption.isOn(volume) else {
            throw GD2Error(
                .conflict,
                "quota is not enabled on volume \(volume.name); run "
                    + "glustercli quota enable \(volume.name)")
        }
        return volume
    }

    /// Returns the volume if its list of limits is complete.
    static func listed(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error) -> Volume {
        let volume = try await enabled(call, core)
        guard LimitRecovery.isPending(volume) else { return volume }
        throw GD2Error(
            .unavailable,
            "the quota limits of restored volume \(volume.name) are still being read from its "
                + "bricks; run glustercli task run quota-limits, then try again")
    }

    // MARK: Dry runs

    private static func lossOfAllLimits(of volume: Volume) -> PendingChange {
        .loss(
            of: "\(QuotaDependents.kind)/\(volume.name)",
            "all quota limits of volume \(volume.name) would be removed")
    }

    private static func planEnable(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let volume = try await enabling(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .set, "option/\(QuotaOption.enabled)",
                "quota would be enabled on volume \(volume.name), and its existing files "
                    + "would be scanned to calculate usage",
                from: volume.options[QuotaOption.enabled], to: "on")
        ])
    }

    private static func planDisable(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let volume = try await enabled(call, core)
        let records = try await LimitList(volume, core).records()
        let paths = records.values.filter { !$0.isEmpty }.map(\.path).sorted()
        let count = paths.count
        let change = PendingChange(
            .set, "option/\(QuotaOption.enabled)",
            "quota would be disabled on volume \(volume.name), removing the limits on \(count) "
                + (count == 1 ? "directory" : "directories"), from: "on", to: "off")
        var losses = paths.map { path in
            PendingChange.loss(
                of: "quota/\(volume.name):\(path)",
                "the limit on \(path) in volume \(volume.name) would be removed")
        }
        if LimitRecovery.isPending(volume) { losses = [lossOfAllLimits(of: volume)] }
        return DryRunInfo(changes: [change] + losses)
    }
}

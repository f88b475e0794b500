import FeatureAPI
import GD2Error
import RESTAPI

/// The result of `volume advise`.
///
/// The figures come from Tests/bench/groups.sh and the caveats from Tests/bench/groups-stale.sh.
/// Change them together with docs/operators/options.md.
struct TuningAdvice: Hashable, Sendable, Encodable {
    enum Verdict: String, Hashable, Sendable, Encodable {
        case applyGroup = "apply-group"
        case alreadyApplied = "already-applied"
        /// No group helped this workload in the benchmark.
        case defaults
        /// The group suits the workload, but not the volume's other options.
        case keepOptions = "keep-options"
        case tooLittleData = "too-little-data"
    }

    /// The only group that saved requests without hiding new files from other clients.
    private static let cache = "metadata-cache"
    /// The minimum share of cacheable requests that justifies the risk of stale metadata.
    private static let worthwhilePercent = 10

    let volume: String
    let workload: ProfileWorkload
    let shares: ProfileSummary.Shares?
    let requests: Int
    let seconds: Int64
    let missingBricks: [ProfileSummary.MissingBrick]
    /// The groups that are fully applied to the volume.
    let appliedGroups: [String]
    private(set) var verdict = Verdict.defaults
    private(set) var group: String?
    private(set) var command: String?
    /// Nil if turning the group off would also reset options that were set before.
    private(set) var undo: String?
    private(set) var reasons: [String] = []
    private(set) var caveats: [String] = []

    enum CodingKeys: String, CodingKey {
        case volume, workload, shares, requests, seconds, verdict, group, command, undo
        case reasons, caveats
        case missingBricks = "missing-bricks"
        case appliedGroups = "applied-groups"
    }

    /// Throws if no data brick returned a profile.
    init(
        _ profiles: [BrickProfileInfo], of info: VolumeInfo, groups: [OptionGroupInfo]
    ) throws(GD2Error) {
        let summary = ProfileSummary(profiles, of: info)
        guard summary.bricks > 0 else {
            let example = summary.missing.first.map { " (\($0.name): \($0.message))" } ?? ""
            throw GD2Error(
                .unavailable,
                "cannot read the profile of volume \(info.name): no data brick returned "
                    + "statistics\(example); run glustercli volume status \(info.name)")
        }
        volume = info.name
        workload = summary.workload
        shares = summary.shares
        requests = summary.requests
        seconds = summary.seconds
        missingBricks = summary.missing
        appliedGroups = groups.filter { group in
            !group.options.isEmpty
                && group.options.allSatisfy { Self.isSet($0, in: info.options) }
        }.map(\.name)
        decide(summary, info.options, groups.first { $0.name == Self.cache }?.options ?? [])
        addGeneralCaveats(summary, info.options)
    }

    /// Groups spell booleans in several ways, but volumes store them as `on` or `off`.
    private static func isSet(_ option: OptionGroupInfo.Option, in options: [String: String])
        -> Bool
    {
        let booleans = [
            "enable": "on", "yes": "on", "true": "on", "disable": "off", "no": "off",
            "false": "off",
        ]
        guard let value = options[option.name] else { return false }
        return value == option.onValue || value == booleans[option.onValue]
    }

    private mutating func decide(
        _ summary: ProfileSummary, _ options: [String: String], _ cache: [OptionGroupInfo.Option]
    ) {
        switch workload {
        case .unknown:
            verdict = .tooLittleData
            reasons.append(
                "tuning advice requires at least \(ProfileSummary.minimumOperations) file "
                    + "operations, but the busiest brick recorded only \(summary.busiestOperations)"
            )
        case .smallFiles, .mixed:
            considerCache(cache, options, cacheablePercent: summary.cacheablePercent)
        case .vmImages:
            reasons.append(
                "no option group improved random I/O in gd2's benchmark: the virt group "
                    + "caused 6% more requests to the bricks, and the db-workload group did not "
                    + "reduce the number of requests")
            guard options["features.shard"] != "on" else { return }
            caveats.append(
                "the virt and distributed-virt option groups enable sharding for new files, "
                    + "which lets VM images heal one shard at a time; if you disable sharding "
                    + "later, the sharded files become unreadable")
        case .largeFiles:
            reasons.append(
                "no option group improved sequential I/O in gd2's benchmark: the virt group "
                    + "caused 79% more requests to the bricks, and the db-workload group did not "
                    + "reduce the number of requests")
        }
    }

    private mutating func considerCache(
        _ cache: [OptionGroupInfo.Option], _ options: [String: String], cacheablePercent: Int
    ) {
        let disabled = cache.filter { options[$0.name] == "off" }.map(\.name)
        if !cache.isEmpty, disabled.isEmpty, cache.allSatisfy({ options[$0.name] != nil }) {
            verdict = .alreadyApplied
            reasons.append(
                "all options in the \(Self.cache) group are already set, "
                    + "and no other group suits this workload")
            return
        }
        reasons.append("\(cacheablePercent)% of the requests are lookups that caching could avoid")
        if cacheablePercent < Self.worthwhilePercent {
            reasons.append(
                "in gd2's benchmark, no option group reduced the number of requests needed "
                    + "to create or write files")
        } else if let blocker = Self.blocker(cache, disabled: disabled, options) {
            verdict = .keepOptions
            reasons.append(blocker)
        } else {
            suggestCache(cache, options)
        }
    }

    /// Returns why the group must not be suggested for a volume with these options.
    private static func blocker(
        _ group: [OptionGroupInfo.Option], disabled: [String], _ options: [String: String]
    ) -> String? {
        if group.isEmpty { return "option group \(cache) does not exist in this cluster" }
        if options["features.shard"] == "on" {
            return "the \(cache) option group has not been benchmarked on sharded volumes"
        }
        guard !disabled.isEmpty else { return nil }
        return "the \(cache) option group would enable \(disabled.joined(separator: " and ")), "
            + "which you have disabled on this volume; applications may rely on the current "
            + "settings"
    }

    private mutating func suggestCache(
        _ cache: [OptionGroupInfo.Option], _ options: [String: String]
    ) {
        verdict = .applyGroup
        group = Self.cache
        command = "glustercli volume set \(volume) group \(Self.cache)"
        if cache.allSatisfy({ options[$0.name] == nil }) {
            undo = "glustercli volume set \(volume) profile.\(Self.cache) off"
        }
        reasons.append(
            "in gd2's benchmark, the \(Self.cache) option group cut requests to the bricks by 8% "
                + "on a small-file workload; running stat on the same 200 files again took 3 "
                + "requests instead of 618")
        caveats += [
            "the \(Self.cache) option group helps only if clients access the same files again "
                + "within 10 min; the profile cannot show whether your workload does",
            "do not apply the \(Self.cache) group if clients must see each other's changes "
                + "immediately: after some changes, such as a rename that replaces a hard-linked "
                + "file, clients can see stale data for up to 10 min",
        ]
        for option in cache {
            guard let value = options[option.name], value != option.onValue else { continue }
            caveats.append(
                "applying the group changes \(option.name) from \(value) to \(option.onValue)")
        }
    }

    private mutating func addGeneralCaveats(_ summary: ProfileSummary, _ options: [String: String])
    {
        if options["performance.nl-cache"] == "on" {
            caveats.append(
                "performance.nl-cache is on, so a client may not see a file "
                    + "that another client has renamed")
        }
        if options["features.shard"] == "on" {
            caveats.append("leave features.shard on: existing files cannot be read without it")
        }
        if summary.hasOlderBlocks {
            caveats.append(
                "the block size statistics mostly reflect I/O from before profiling was "
                    + "enabled; to reset them, run glustercli volume profile \(volume) info clear")
        }
    }
}

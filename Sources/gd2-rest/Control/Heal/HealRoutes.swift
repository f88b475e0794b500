import Feature
import GD2Error
import GlusterModel
import RESTAPI
import Volgen
import VolumeData

/// The self-heal routes, which follow GlusterD2.
enum HealRoutes {
    static let unreadable = "its disk cannot be read"

    static let all: [FeatureRoute] = [
        API.selfHealInfoSummary.read { call, core in
            let volume = try await healed(call, core)
            var bricks = await confirmedInfo(of: volume, core).bricks
            // Finding split brains examines files, so do it only if entries are pending.
            let isWaiting = bricks.contains { $0.pendingEntries > 0 }
            let judge = isWaiting ? await HealSurvey.judge(volume, bricks, core) : nil
            for (position, brick) in volume.topology.bricks.enumerated()
            where bricks[position].pendingEntries == 0 || judge?.notes[brick.index] != nil {
                bricks[position].splitBrainEntries = judge?.splitBrains(of: brick.index).count ?? 0
            }
            guard let place = call.query["set-of"] else { return bricks }
            let named = try await core.bricks([BrickReq(place: place[...])], of: volume)
            let set = volume.topology.subvolumes.filter { $0.contains(where: named.contains) }
                .joined()
            return zip(volume.topology.bricks, bricks).filter { set.contains($0.0) }.map(\.1)
        },
        API.selfHealInfo.read { call, core in
            let volume = try await healed(call, core)
            let (bricks, hasRecent) = await confirmedInfo(of: volume, core)
            let judge = await HealSurvey.judge(volume, bricks, turns: 1, recent: hasRecent, core)
            return zip(volume.topology.bricks.map(\.index), bricks).map { index, brick in
                var brick = brick
                // The survey also lists healthy files that are being written.
                let isHealed = hasRecent && brick.pendingEntries == 0
                brick.entries = judge.notes[index].map { _ in
                    isHealed ? [] : judge.entries(of: index)
                }
                return brick
            }
        },
        API.splitBrainInfo.read { call, core in
            let volume = try await SplitBrain.replicated(call, core)
            let bricks = await info(of: volume, core)
            let judge = await HealSurvey.judge(volume, bricks, core)
            return zip(volume.topology.bricks.map(\.index), bricks).map { index, brick in
                var brick = brick
                let entries = judge.notes[index].map { _ in judge.splitBrains(of: index) }
                brick.entries = entries
                brick.splitBrainEntries = entries?.count
                brick.totalEntries = entries?.count ?? BrickHealInfo.unknown
                return brick
            }
        },
        API.healReport.read { call, core in try await report(call, core) },
        API.healSummary.read { _, core in try await summary(core) },
        HealStatistics.route, FileHeal.route,
        API.selfHeal.change(plan: Healing.plan, answer: Healing.change),
        API.splitBrain.change(plan: SplitBrain.plan, answer: SplitBrain.resolve),
    ]

    /// Returns the heal status of each brick, in topology order.
    static func info(of volume: Volume, _ core: any VolumeCore) async -> [BrickHealInfo] {
        let bricks = volume.topology.bricks
        let answers = await core.query(HealCalls.pending, volume.id, on: Set(bricks.map(\.peer)))
        return info(of: volume, answers, core)
    }

    /// Like ``info(of:_:)``, but does not report a dispersed volume as healed before its recently
    /// written files have been checked. `hasRecent` is true if the counts are those of such files.
    static func confirmedInfo(of volume: Volume, _ core: any VolumeCore) async -> (
        bricks: [BrickHealInfo], hasRecent: Bool
    ) {
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await core.query(HealCalls.pending, volume.id, on: peers)
        var bricks = info(of: volume, answers, core)
        guard bricks.allSatisfy({ $0.isConnected && $0.pendingEntries == 0 }) else {
            return (bricks, false)
        }
        let listed = volume.topology.bricks.map { brick in
            (try? answers[brick.peer]?.get())?[brick.index]?.withRecent ?? 0
        }
        let checked = await WrittenFiles.pending(among: listed, in: volume, core)
        let counts = checked ?? listed
        for (position, count) in zip(bricks.indices, counts) {
            bricks[position].pendingEntries = count
            bricks[position].totalEntries = count
            if checked == nil, count > 0 { bricks[position].isUnchecked = true }
        }
        return (bricks, counts.contains { $0 > 0 })
    }

    private static func report(_ call: RouteCall, _ core: any VolumeCore) async throws -> HealReport
    {
        guard let view = HealReport.View(rawValue: call.query["view"] ?? "entries") else {
            throw GD2Error(
                .invalid,
                "invalid value for parameter \"view\": expected entries, summary or split-brain")
        }
        let format = call.query["format"] ?? "text"
        guard format == "text" || format == "xml" else {
            throw GD2Error(.invalid, "invalid format: expected text or xml")
        }
        let volume = try await healed(call, core)
        let request = HealReportRequest(volume: volume.id, view: view, isXML: format == "xml")
        let output = try await core.sendToAny(HealCalls.report, request, of: volume)
        if view != .splitBrain, await holdsWrites(volume, core) {
            throw GD2Error(
                .conflict,
                "a brick of volume \(volume.name) has restarted with interrupted writes, which "
                    + "glfsheal does not list yet; use glustercli volume heal \(volume.name) info")
        }
        return HealReport(output: output)
    }

    private static func holdsWrites(_ volume: Volume, _ core: any VolumeCore) async -> Bool {
        guard case .replicate = volume.topology.layout else { return false }
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await core.query(HealCalls.pending, volume.id, on: peers)
        let counts: [HealCount] = answers.values.compactMap { try? $0.get() }.flatMap(\.values)
        return counts.contains { $0.isOnline && $0.holdsWrites == true }
    }

    /// Returns the heal status of all started volumes with redundancy. Queries are batched per
    /// node.
    private static func summary(_ core: any VolumeCore) async throws -> [VolumeHealInfo] {
        let volumes = try await core.volumes().filter {
            $0.head.state == .started && $0.topology.layout.isHealed
        }
        var all: [VolumeHealInfo] = []
        for start in stride(from: 0, to: volumes.count, by: SurveyLimits.volumesQueried) {
            let some = volumes[start...].prefix(SurveyLimits.volumesQueried)
            let answers = await core.query(
                HealCalls.pendingOfMany, some.map(\.id),
                on: Set(some.flatMap(\.topology.bricks).map(\.peer)))
            all += some.map { volume in
                VolumeHealInfo(
                    volume: "\(volume.name)",
                    bricks: info(
                        of: volume, answers.mapValues { $0.map { $0[volume.id] ?? [:] } }, core))
            }
        }
        return all
    }

    private static func info(
        of volume: Volume, _ answers: [PeerID: Result<[Int: HealCount], GD2Error>],
        _ core: any VolumeCore
    ) -> [BrickHealInfo] {
        // While a brick of a dispersed set is offline, even the most recent writes need healing.
        let degraded = volume.topology.subvolumes.filter { set in
            set.contains { (try? answers[$0.peer]?.get())?[$0.index]?.isOnline != true }
        }
        let countsRecent = Set(degraded.joined().map(\.index))
        return volume.topology.bricks.map { brick in
            var (status, entries) = (BrickHealInfo.connected, BrickHealInfo.unknown)
            var isUnfilled: Bool?
            var hasFullHeal: Bool?
            switch answers[brick.peer] {
            case .success(let counts):
                if let count = counts[brick.index] {
                    (entries, isUnfilled) = (count.entries, count.isUnfilled)
                    hasFullHeal = count.hasFullHeal
                    if countsRecent.contains(brick.index) { entries = count.withRecent ?? entries }
                    if !count.isOnline { status = "the brick is offline" }
                } else {
                    status = unreadable
                }
            case .failure(let error): status = error.message
            case nil: status = "its node is unreachable"
            }
            var info = BrickHealInfo(
                hostID: "\(brick.peer)", name: core.place(of: brick),
                status: status, entries: entries)
            info.isUnfilled =
                volume.head.unhealed?.contains(brick.index) == true ? true : isUnfilled
            info.hasFullHeal = hasFullHeal
            if volume.head.showsNodeNames == true { info.nodeName = core.peerName(brick.peer) }
            return info
        }
    }

    // MARK: Preconditions

    static func withCopies(_ volume: Volume) throws(GD2Error) -> Volume {
        guard volume.topology.layout.isHealed else {
            throw GD2Error(
                .invalid,
                "volume \(volume.name) does not support healing: it is not replicated or dispersed")
        }
        return volume
    }

    static func healed(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try withCopies(try await core.volume(call.volume))
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) is not started; start it with glustercli volume start "
                    + "\(volume.name)"
            )
        }
        return volume
    }
}

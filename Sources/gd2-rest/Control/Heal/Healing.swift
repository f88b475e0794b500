import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// What `POST /v1/volumes/{volume}/heal` is for, by its `type`.
enum Healing: String, CaseIterable {
    /// What the bricks noted.
    case index
    /// All files.
    case full
    /// The self-heal daemon. Not in GD2.
    case enable, disable
    /// Whether bricks note which names of a directory others lack, so that a heal need not compare
    /// all.
    case granularOn = "granular-enable"
    case granularOff = "granular-disable"

    static func change(_ call: RouteCall, _ core: any VolumeCore) async throws {
        let (volume, healing) = try await wish(call, core)
        switch healing {
        case .index, .full:
            var request = HealRequest(volume: volume.id, isFull: healing == .full)
            if request.isFull { request.spared = try await FullHeal.spared(of: volume, core) }
            let answers = await core.perform(
                HealCalls.start, request, on: Set(volume.topology.bricks.map(\.peer)))
            try core.requireAll(
                answers, or: "volume \(volume.name) is not being healed on every node")
        case .granularOn, .granularOff:
            try await core.setOptions(
                ["cluster.granular-entry-heal": healing == .granularOn ? "on" : "off"], of: volume,
                for: call)
        case .enable, .disable:
            try await core.setOptions(
                [SelfHealDaemon.option(of: volume): healing == .enable ? "on" : "off"],
                of: volume, for: call)
        }
    }

    static func plan(_ call: RouteCall, _ core: any VolumeCore) async throws -> DryRunInfo {
        let (volume, healing) = try await wish(call, core)
        let name = "\(volume.name)"
        let text =
            switch healing {
            case .index: "what waits to be healed on volume \(name) would be tried now"
            case .full: "all files of volume \(name) would be compared and healed"
            case .granularOn: "granular entry heal of volume \(name) would be on"
            case .granularOff: "granular entry heal of volume \(name) would be off"
            case .enable: "the self-heal daemon of volume \(name) would be on"
            case .disable: "the self-heal daemon of volume \(name) would be off"
            }
        return DryRunInfo(changes: [PendingChange(.start, "volume/\(name)", text)])
    }

    private static func wish(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, Healing) {
        let word = call.query["type"]?.lowercased() ?? ""
        guard let healing = word.isEmpty ? .index : Healing(rawValue: word) else {
            let known = allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "type \"\(word)\" is not known: use one of \(known)")
        }
        if healing == .granularOn || healing == .granularOff {
            return (try await granular(call, isOn: healing == .granularOn, core), healing)
        }
        if healing == .enable || healing == .disable {
            return (try HealRoutes.withCopies(try await core.volume(call.volume)), healing)
        }
        let volume = try await HealRoutes.healed(call, core)
        guard SelfHealDaemon.isOn(volume) else {
            throw GD2Error(
                .conflict,
                "the self-heal daemon of volume \(volume.name) is off: glustercli volume heal "
                    + "\(volume.name) enable")
        }
        return (volume, healing)
    }

    /// What was missed before it is on is not noted by name, and would never be healed (GlusterFS
    /// heal/src/glfs-heal.c).
    private static func granular(_ call: RouteCall, isOn: Bool, _ core: any VolumeCore)
        async throws(GD2Error) -> Volume
    {
        let volume = try await core.volume(call.volume)
        guard case .replicate = volume.topology.layout else {
            throw GD2Error(.invalid, "volume \(volume.name) is not replicated")
        }
        guard isOn, volume.head.state != .created else { return volume }
        let bricks = await HealRoutes.info(of: try await HealRoutes.healed(call, core), core)
        if let brick = bricks.first(where: { !$0.isConnected || $0.pendingEntries != 0 }) {
            let why = brick.isConnected ? "\(brick.entriesText) entries wait" : brick.status
            throw GD2Error(
                .conflict,
                "volume \(volume.name) must be healed first (\(brick.name): \(why)): glustercli "
                    + "wait volume \(volume.name) --for healed"
            )
        }
        return volume
    }
}

import EventLoops
import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// The `type` parameter of `POST /v1/volumes/{volume}/heal`.
enum Healing: String, CaseIterable {
    /// Heals the entries in the bricks' heal indices.
    case index
    /// Compares and heals all files.
    case full
    /// Turns the self-heal daemon on or off. GlusterD2 does not have these.
    case enable, disable
    /// With granular entry heal, bricks record which directory entries other bricks are missing, so
    /// that a heal need not compare whole directories.
    case granularOn = "granular-enable"
    case granularOff = "granular-disable"

    static func change(_ call: RouteCall, _ core: any VolumeCore) async throws {
        let (volume, healing) = try await spec(call, core)
        switch healing {
        case .index, .full:
            try await start(volume, isFull: healing == .full, core)
        case .granularOn, .granularOff:
            let value = healing == .granularOn ? "enable" : "disable"
            try await core.setOptions(["cluster.granular-entry-heal": value], of: volume, for: call)
        case .enable, .disable:
            // The option is stored as on or off. `gluster` shows this spelling, as glusterd does.
            try await core.setOptions(
                [SelfHealDaemon.option(of: volume): healing.rawValue], of: volume, for: call)
        }
    }

    /// How long a self-heal daemon may take to start and to connect to bricks that are online.
    private static let connectTime = Duration.seconds(10)
    private static let retryDelay = Duration.milliseconds(500)

    /// Retries while all bricks are online, because a daemon or a brick may have just started.
    private static func start(
        _ volume: Volume, isFull: Bool, _ core: any VolumeCore, clock: ServiceClock = .system
    ) async throws {
        var request = HealRequest(volume: volume.id, isFull: isFull)
        if isFull {
            request.spared = try await FullHeal.spared(of: volume, core)
            request.isTracked = true
        }
        let spared = Set(request.spared ?? [])
        var peers = Set(volume.topology.bricks.filter { !spared.contains($0.index) }.map(\.peer))
        let deadline = clock.now() + connectTime
        while true {
            let answers = await core.perform(HealCalls.start, request, on: peers)
            peers = Set(answers.filter { (try? $0.value.get()) == nil }.keys)
            guard !peers.isEmpty, clock.now() < deadline,
                await HealRoutes.info(of: volume, core).allSatisfy(\.isConnected)
            else {
                return try core.requireAll(
                    answers, or: "cannot start healing volume \(volume.name) on some nodes")
            }
            try await clock.sleep(retryDelay)
        }
    }

    static func plan(_ call: RouteCall, _ core: any VolumeCore) async throws -> DryRunInfo {
        let (volume, healing) = try await spec(call, core)
        let name = "\(volume.name)"
        let text =
            switch healing {
            case .index: "the pending entries in volume \(name) would be healed"
            case .full: "every file in volume \(name) would be checked, and healed if needed"
            case .granularOn: "granular entry heal would be enabled for volume \(name)"
            case .granularOff: "granular entry heal would be disabled for volume \(name)"
            case .enable: "the self-heal daemon would be enabled for volume \(name)"
            case .disable: "the self-heal daemon would be disabled for volume \(name)"
            }
        return DryRunInfo(changes: [PendingChange(.start, "volume/\(name)", text)])
    }

    private static func spec(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> (Volume, Healing) {
        let word = call.query["type"]?.lowercased() ?? ""
        guard let healing = word.isEmpty ? .index : Healing(rawValue: word) else {
            let known = allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(.invalid, "unknown heal type \"\(word)\"; valid types: \(known)")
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
                "cannot heal volume \(volume.name): its self-heal daemon is off; to turn it on, "
                    + "run glustercli volume heal \(volume.name) enable"
            )
        }
        return (volume, healing)
    }

    /// The volume must be fully healed first. Changes missed before granular entry heal is enabled
    /// are not recorded by name, and would never heal (GlusterFS heal/src/glfs-heal.c).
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
            let entries = brick.pendingEntries == 1 ? "entry is" : "entries are"
            let why =
                brick.isConnected ? "\(brick.entriesText) \(entries) waiting to heal" : brick.status
            throw GD2Error(
                .conflict,
                "cannot enable granular entry heal until volume \(volume.name) is healed "
                    + "(\(brick.shownName): \(why)); to wait for the heal, run glustercli wait "
                    + "volume \(volume.name) --for healed"
            )
        }
        return volume
    }
}

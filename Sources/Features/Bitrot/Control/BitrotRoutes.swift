import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// The GD2 routes for bitrot detection.
enum BitrotRoutes {
    static let all: [FeatureRoute] = [
        API.bitrotEnable.change(plan: planEnable) { call, core in
            let volume = try await enabling(call, core)
            try await core.setOptions(
                [BitrotOption.enabled: "on", BitrotOption.scrub: BitrotOption.active], of: volume,
                for: call)
        },
        API.bitrotDisable.change(plan: planDisable) { call, core in
            let volume = try await enabled(call, core)
            try await core.setOptions(
                [BitrotOption.enabled: "off", BitrotOption.scrub: nil],
                of: volume, for: call)
        },
        API.bitrotScrubOndemand.change(plan: planScrub) { call, core in
            let volume = try await scrubbing(call, core)
            let answers = await core.perform(
                BitrotCalls.scrubNow, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
            try core.requireAll(
                answers, or: "cannot start a scrub of volume \(volume.name) on some nodes")
        },
        API.bitrotScrubStatus.read { call, core in
            try await status(of: running(call, core), core)
        },
    ]

    static func status(of volume: Volume, _ core: any VolumeCore) async -> ScrubStatus {
        var status = ScrubStatus(volume)
        let peers = Set(volume.topology.bricks.map(\.peer))
        for (peer, answer) in await core.query(BitrotCalls.status, volume.id, on: peers) {
            switch answer {
            case .success(let report): status.add(report, of: peer, named: core.peerName(peer))
            case .failure(let error):
                status.missing.append(
                    MissingScrubber(name: core.peerName(peer), message: error.message))
            }
        }
        status.complete()
        return status
    }

    // MARK: Preconditions

    private static func enabling(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await core.volume(call.volume)
        guard !BitrotOption.isOn(volume) else {
            throw GD2Error(
                .conflict, "bitrot detection is already enabled for volume \(volume.name)")
        }
        try await core.require(.bitrot)
        return volume
    }

    private static func enabled(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await core.volume(call.volume)
        guard BitrotOption.isOn(volume) else {
            throw GD2Error(
                .conflict,
                "bitrot detection is not enabled for volume \(volume.name); "
                    + "run glustercli volume bitrot \(volume.name) enable")
        }
        return volume
    }

    static func running(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await enabled(call, core)
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) is not started, so its scrubber is not running; "
                    + "run glustercli volume start \(volume.name)")
        }
        return volume
    }

    private static func scrubbing(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws(GD2Error) -> Volume {
        let volume = try await running(call, core)
        guard volume.options[BitrotOption.scrub] != BitrotOption.paused else {
            throw GD2Error(
                .conflict,
                "scrubbing is paused for volume \(volume.name); "
                    + "run glustercli volume bitrot \(volume.name) scrub resume")
        }
        return volume
    }

    // MARK: Dry runs

    private static func planEnable(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let volume = try await enabling(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .set, "option/\(BitrotOption.enabled)",
                "files in volume \(volume.name) would be signed (checksummed) "
                    + "and periodically scrubbed to detect corruption",
                from: volume.options[BitrotOption.enabled], to: "on")
        ])
    }

    private static func planDisable(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let volume = try await enabled(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .set, "option/\(BitrotOption.enabled)",
                "files in volume \(volume.name) would no longer be signed or scrubbed",
                from: "on", to: "off")
        ])
    }

    private static func planScrub(
        _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let volume = try await scrubbing(call, core)
        return DryRunInfo(changes: [
            PendingChange(
                .start, "volume/\(volume.name)",
                "all files with a bitrot signature in volume \(volume.name) would be scrubbed now")
        ])
    }
}

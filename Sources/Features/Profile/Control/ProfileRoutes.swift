import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's profile route, plus the routes that GD2 does not have.
enum ProfileRoutes {
    /// The options that enable profiling. GD2 checks the same ones.
    private static let options = ["diagnostics.latency-measurement", "diagnostics.count-fop-hits"]

    static let all: [FeatureRoute] = [
        API.profileStart.change(
            plan: { try await plan(true, $0, $1) }, answer: { try await measure(true, $0, $1) }),
        API.profileStop.change(
            plan: { try await plan(false, $0, $1) }, answer: { try await measure(false, $0, $1) }),
        API.profileVolume.read { call, core in
            let input = try input(call.parameters["option"] ?? "")
            let volume = try await core.startedVolume(call.volume)
            guard options.allSatisfy({ isOn(volume.options[$0]) }) else {
                throw GD2Error(
                    .invalid,
                    "profiling is not enabled on volume \(volume.name); run glustercli volume "
                        + "profile \(volume.name) start"
                )
            }
            return await ask(volume, nil, input, core) { brick, answer in
                var info = BrickProfileInfo(
                    brickName: "\(brick.peer):\(brick.path)", name: core.place(of: brick))
                let stats = IOStats(values: answer.values ?? [:])
                (info.cumulative, info.interval) = (stats.cumulative, stats.interval)
                info.message = answer.message
                return info
            }
        },
        API.volumeTop.read { call, core in
            let volume = try await core.startedVolume(call.volume)
            let spec = try TopSpec(call)
            let brick = try await spec.brick(of: volume, core)
            return await ask(volume, brick, spec.input, core) { brick, answer in
                let stats = IOStats(values: answer.values ?? [:])
                var info = BrickTopInfo(name: core.place(of: brick), files: stats.files)
                (info.open, info.throughput) = (stats.open, stats.throughput)
                info.microseconds = stats.microseconds
                info.message = answer.message
                return info
            }
        },
    ]

    private static func isOn(_ value: String?) -> Bool {
        ["on", "yes", "true", "enable", "1"].contains(value?.lowercased())
    }

    /// Queries the brick `only`, or all bricks if it is nil. Results are in the volume's brick
    /// order.
    private static func ask<Info>(
        _ volume: Volume, _ only: Brick?, _ input: [String: String], _ core: any VolumeCore,
        _ info: (Brick, IOStatsAnswer) -> Info
    ) async -> [Info] {
        let bricks = only.map { [$0] } ?? volume.topology.bricks
        let answers = await core.perform(
            ProfileCalls.ioStats,
            IOStatsRequest(volume: volume.id, brick: only?.index, input: input),
            on: Set(bricks.map(\.peer)))
        return bricks.map { brick in
            var answer = IOStatsAnswer(
                brick: brick.index, message: "the brick's node did not respond")
            switch answers[brick.peer] {
            case .success(let found):
                answer = found.first { $0.brick == brick.index } ?? answer
            case .failure(let error): answer.message = error.message
            case nil: break
            }
            return info(brick, answer)
        }
    }

    /// `ios_info_op_t` of GlusterFS's io-stats.c.
    private static func input(_ option: String) throws(GD2Error) -> [String: String] {
        switch option {
        case "info": ["info-op": "1"]
        case "info-peek": ["info-op": "1", "peek": "on"]
        case "info-incremental": ["info-op": "2"]
        case "info-incremental-peek": ["info-op": "2", "peek": "on"]
        case "info-cumulative": ["info-op": "3"]
        case "info-clear": ["info-op": "4"]
        default:
            throw GD2Error(
                .invalid,
                "unknown profile option \"\(option)\": expected info, info-peek, info-incremental, "
                    + "info-incremental-peek, info-cumulative or info-clear")
        }
    }

    // MARK: Start and stop

    private static func measure(
        _ isOn: Bool, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        let volume = try await core.volume(call.volume)
        let changes = options.map { ($0, isOn ? "on" : nil) }
        try await core.setOptions(Dictionary(uniqueKeysWithValues: changes), of: volume, for: call)
    }

    private static func plan(
        _ isOn: Bool, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let volume = try await core.volume(call.volume)
        let changes = options.filter { Self.isOn(volume.options[$0]) != isOn }.map { option in
            PendingChange(
                isOn ? .set : .reset, "option/\(option)",
                "option \(option) of volume \(volume.name) would be \(isOn ? "enabled" : "reset")")
        }
        return DryRunInfo(changes: changes)
    }
}

import Feature
import GD2Error
import GlusterModel
import RESTAPI
import VolumeData

/// Heals one file immediately. The self-heal daemon does not accept file names, so a client does
/// it.
enum FileHeal {
    static let route = API.healFile.change(
        plan: { body, call, core in
            let (volume, spec) = try await spec(body, call, core)
            return DryRunInfo(changes: [
                PendingChange(.start, "volume/\(volume.name)", "\(spec.path) would be healed now")
            ])
        },
        answer: { body, call, core in
            let (volume, spec) = try await spec(body, call, core)
            guard try await core.sendToAny(HealCalls.file, spec, of: volume) else {
                return SplitBrainInfo(isHealed: false)
            }
            let judge = await HealSurvey.judge(volume, HealRoutes.info(of: volume, core), core)
            let left = volume.topology.bricks.flatMap { judge.entries(of: $0.index) }.first {
                $0.path == "\(spec.path)"
            }
            if let left {
                throw GD2Error(
                    .conflict,
                    "cannot heal \(spec.path): \(left.reason ?? "the file is busy; try again")")
            }
            return SplitBrainInfo(isHealed: true)
        })

    private static func spec(_ body: HealFileReq, _ call: RouteCall, _ core: any VolumeCore)
        async throws -> (Volume, FileHealRequest)
    {
        let volume = try await HealRoutes.healed(call, core)
        var spec = FileHealRequest(
            volume: volume.id, path: try VolumePath(validating: body.path), sets: [])
        if case .replicate = volume.topology.layout {
            spec.sets = volume.topology.subvolumes.indices.map {
                "\(volume.head.volfileName)-replicate-\($0)"
            }
        }
        return (volume, spec)
    }
}

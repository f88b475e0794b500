import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import StoreSchema

/// Refuses to reset a brick whose storage is gone. A plain directory would have no size limit.
struct ResetAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .brickRemoval(let removal) = change, removal.kind == .resetCommit,
            let brick = removal.bricks.first, let key = brick.deviceKey,
            let device = try await Device.table.all(core)[key]
        else { return [] }
        // Until the upgrade has finished, a reset is the only way to use a disk at the same path.
        do throws(GD2Error) { try await core.require(.dependents) } catch {
            if error.code == .conflict { return [] }
            throw error
        }
        let refusal = "cannot reset brick \(core.name(of: brick))"
        var cause = "its storage on device \(device.path) is missing"
        if let problem = try await core.problem(of: device, or: refusal) {
            cause = "device \(device.path) is unusable (\(problem))"
        } else {
            let item = VolumeBrick(brick, of: removal.volume.id)
            let states = try await core.presence(of: [item], on: device, or: refusal)
            guard states == [.unprovisioned] else { return [] }
        }
        throw GD2Error(
            .conflict,
            "\(refusal): \(cause); if the disk is new, run glustercli device replace "
                + "\(core.peerName(device.peer).shellWord) \(device.path.shellWord)")
    }
}

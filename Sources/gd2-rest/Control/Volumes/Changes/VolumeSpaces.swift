import Feature
import FeatureControl
import GD2Error
import GlusterModel

/// The space of bricks that gd2 creates on devices, and the limits that groups of volumes share.
struct VolumeSpaces: Sendable {
    let core: FeatureCore
    private var hasDevices: Bool { core.isLoaded("devices") }

    /// Chooses the places of bricks.
    func plan(_ wish: SpaceWish) async throws -> SpacePlan {
        guard hasDevices else {
            throw GD2Error(.invalid, "this build cannot make bricks by size: list the bricks")
        }
        return try await DevicePlanner.plan(wish, core)
    }

    /// Throws if the volume would exceed a limit under this name.
    func admit(_ volume: Volume, as name: VolumeName) async throws {
        if hasDevices { try await DevicePlanner.admit(volume, as: name, core) }
    }

    /// Changes that count against a limit take turns, so each sees those before it. That is why
    /// they are finished before the answer, even if it is their job.
    func withinLimits<Value>(
        of name: String?, _ asked: ChangeRequest, _ change: (ChangeRequest) async throws -> Value
    ) async throws -> Value {
        guard let name, hasDevices, try await DevicePlanner.isLimited(name, core) else {
            return try await change(asked)
        }
        var whole = asked
        whole.isAsync = false
        return try await ObjectLock.holding(
            "feature/limits", core.transactions.runner, for: "limits",
            waiting: Limits.featureLockWait
        ) { try await change(whole) }
    }

    /// For a change that gives `name` to a volume whose bricks are there already.
    func admitting<Value>(
        _ volume: Volume, as name: VolumeName, _ asked: ChangeRequest,
        _ change: (ChangeRequest) async throws -> Value
    ) async throws -> Value {
        guard volume.topology.capacity != nil, volume.head.snapshot == nil else {
            return try await change(asked)
        }
        return try await withinLimits(of: "\(name)", asked) { asked in
            try await admit(volume, as: name)
            return try await change(asked)
        }
    }
}

import Feature
import FeatureControl
import GD2Error
import GlusterModel

/// The space of bricks that gd2 creates on devices, and the limits that groups of volumes share.
struct VolumeSpaces: Sendable {
    let core: FeatureCore
    private var hasDevices: Bool { core.isLoaded("devices") }

    /// Chooses where to place the bricks.
    func plan(_ spec: SpaceRequest) async throws -> SpacePlan {
        guard hasDevices else {
            throw GD2Error(
                .invalid,
                "this build of gd2 cannot create bricks automatically; "
                    + "specify the bricks instead of a size"
            )
        }
        return try await DevicePlanner.plan(spec, core)
    }

    /// Throws if the volume would exceed a limit under this name.
    func admit(_ volume: Volume, as name: VolumeName) async throws {
        if hasDevices { try await DevicePlanner.admit(volume, as: name, core) }
    }

    /// Serializes changes that count against a limit, so that each sees the earlier ones. Such a
    /// change therefore finishes before the response, even if the request is asynchronous.
    func withinLimits<Value>(
        of name: String?, _ changeRequest: ChangeRequest,
        _ change: (ChangeRequest) async throws -> Value
    ) async throws -> Value {
        guard let name, hasDevices, try await DevicePlanner.isLimited(name, core) else {
            return try await change(changeRequest)
        }
        var whole = changeRequest
        whole.isAsync = false
        return try await ObjectLock.holding(
            "feature/limits", core.transactions.runner, for: "limits",
            waiting: Limits.featureLockWait
        ) { try await change(whole) }
    }

    /// Runs a change that assigns `name` to a volume whose bricks already exist.
    func admitting<Value>(
        _ volume: Volume, as name: VolumeName, _ changeRequest: ChangeRequest,
        _ change: (ChangeRequest) async throws -> Value
    ) async throws -> Value {
        guard volume.topology.capacity != nil, volume.head.snapshot == nil else {
            return try await change(changeRequest)
        }
        return try await withinLimits(of: "\(name)", changeRequest) { changeRequest in
            try await admit(volume, as: name)
            return try await change(changeRequest)
        }
    }
}

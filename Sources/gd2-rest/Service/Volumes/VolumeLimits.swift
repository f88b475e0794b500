import GlusterModel

/// Limits that groups of volumes share.
extension VolumeChanges {
    /// Changes that count against a limit take turns, so each sees those before it. That is why
    /// they are finished before the answer, even if it is their job.
    func withinLimits<Value>(
        of name: String?, _ asked: ChangeRequest, _ change: (ChangeRequest) async throws -> Value
    ) async throws -> Value {
        guard let name, try await isLimited(name) else { return try await change(asked) }
        var whole = asked
        whole.isAsync = false
        return try await ObjectLock.holding(
            "feature/limits", self, for: "limits", waiting: Limits.featureLockWait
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
            try await admit(volume, name)
            return try await change(asked)
        }
    }
}

import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// Renames a volume. Its xlators keep their names, so bricks and clients are unaffected.
struct VolumeRename: Sendable {
    let core: FeatureCore
    private var cluster: ClusterAccess { core.cluster }

    func rename(_ current: String, to text: String, _ grant: Grant, _ changeRequest: ChangeRequest)
        async throws -> ChangedVolume
    {
        let (volume, name, effects) = try await spec(current, text, grant)
        let renamed = try await core.spaces.admitting(volume, as: name, changeRequest) {
            changeRequest in
            try await write(volume, as: name, changeRequest)
        }
        await core.reportLosses(in: effects, of: renamed.volume)
        return renamed
    }

    func plan(_ current: String, to new: String, _ grant: Grant) async throws -> DryRunInfo {
        let (volume, name, effects) = try await spec(current, new, grant)
        try await cluster.refuseLocked(volume.name)
        try await core.spaces.admit(volume, as: name)
        let text =
            "volume \(volume.name) would be renamed to \(name); clients would be able to mount "
            + "it by either name"
        return DryRunInfo(changes: [
            PendingChange(
                .set, "volume/\(volume.name)", text, from: "\(volume.name)", to: "\(name)")
        ]).appending(effects)
    }

    private func spec(_ current: String, _ text: String, _ grant: Grant) async throws -> (
        Volume, VolumeName, DryRunInfo
    ) {
        let name = try validating { () throws(VolumeNameError) in
            try VolumeName(validating: text)
        }
        try grant.require(volume: text)
        let state = try await cluster.fresh()
        let volume = try cluster.volume(current, in: state)
        if volume.head.formerNames?.contains(name) != true {
            try state.checkFree(name)
            guard volume.allNames.count < Limits.namesPerVolume else {
                throw GD2Error(
                    .conflict,
                    "cannot rename volume \(volume.name): it has reached the limit of "
                        + "\(Limits.namesPerVolume) names (old names remain as aliases); "
                        + "you can only rename it back to an old name"
                )
            }
        }
        try ClaimDependents.requireAccess(to: volume, as: name, in: cluster.mirror.view)
        let effects = try await core.limited(to: grant).effects(of: .volume(volume, .rename))
        try await cluster.gates.require(.rename)
        return (volume, name, effects)
    }

    private func write(_ volume: Volume, as name: VolumeName, _ changeRequest: ChangeRequest)
        async throws
        -> ChangedVolume
    {
        let keys = try await cluster.keys()
        let (key, isNew) = (keys.volumeName(name), !volume.allNames.contains(name))
        return try await core.states.setState(
            "\(volume.name)", "rename-volume", changeRequest,
            if: isNew
                ? [key, keys.lock("volume/\(name)")].map { .createRevision(key: $0, equals: 0) }
                : [],
            with: [.put(key: key, value: Array(volume.id.description.utf8))]
        ) { head throws(GD2Error) in
            guard head == volume.head else {
                throw GD2Error(
                    .conflict, "volume \(volume.name) was changed by another request; try again")
            }
            head.formerNames = volume.allNames.filter { $0 != name }
            head.name = name
            return StoredEvent.renamed(head, from: volume.name)
        }
    }
}

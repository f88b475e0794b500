import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// Applies a backup's options and quota to the volume that it is restored into.
extension BackupStep {
    /// Options that would keep the files from being written. Access options are not among them,
    /// because the restored files must never be open to more clients than the originals are.
    private static let lateOptions = ["features.read-only", "features.worm"]
    /// Options whose features have state that a backup does not contain.
    private static let lostOptions = ["geo-replication.", "changelog.", "features.barrier"]

    /// Sharding, for example, must be on before the files are written.
    func prepareVolume(_ definition: VolumeDefinition?) async throws(GD2Error) -> Workflow.State? {
        do throws(GD2Error) {
            _ = try await setOptions(of: definition, hasFiles: false)
            let volume = try await existingVolume()
            if volume.head.state != .started { try await core.setStarted(true, volume, for: call) }
        } catch {
            return try await end(
                failure(
                    error.message, next: "fix the cause, then restore again with --with-options"))
        }
        return try await update { run, _ in
            run.node = nil
            run.restore?.isPrepared = true
        }
    }

    func completeVolume(_ definition: VolumeDefinition?, _ restored: BackupOutcome) async
        -> BackupOutcome
    {
        var (outcome, notes) = (restored, [String]())
        do throws(GD2Error) {
            notes += try await setQuota(of: definition)
            notes += try await setOptions(of: definition, hasFiles: true)
            if definition?.hasThinArbiter == true,
                try await existingVolume().topology.thinArbiter == nil
            {
                notes.append("the thin arbiter")
            }
            // features/worm protects only the files that it has marked at their creation.
            if definition?.options["features.worm-file-level"] == "on" {
                notes.append("the WORM retention of each file")
            }
        } catch {
            return failure(
                "the files were restored, but some volume settings were not (\(error.message))",
                next: "apply the settings manually; they are saved in /volume.json in the "
                    + "backup, which the restic dump command can print")
        }
        if !notes.isEmpty { outcome.text += "; not restored: " + notes.joined(separator: ", ") }
        if definition?.quotaProblem != nil {
            outcome.text +=
                "; check the restored quota limits: if a directory was renamed before the backup, "
                + "its limit may have been saved under the old path"
        }
        return outcome
    }

    private func existingVolume() async throws(GD2Error) -> Volume {
        guard let volume = try await volume() else {
            throw GD2Error(.notFound, "the volume was deleted")
        }
        return volume
    }

    /// Returns the options that were left out. Some can be set only once quota is enabled.
    private func setOptions(of definition: VolumeDefinition?, hasFiles: Bool) async throws(GD2Error)
        -> [String]
    {
        let volume = try await existingVolume()
        let reserved = Features.all.flatMap(\.options).filter(\.values.isEmpty).map(\.key)
        let origin = try await RestoredAccess.origin(run.restore?.origin, core)
        let saved: [String: String]? = definition.map {
            RestoredAccess.options($0.options, origin: origin, target: volume)
        }
        let options = (saved ?? [:]).filter { key, _ in
            (hasFiles || !Self.lateOptions.contains(where: key.hasPrefix))
                && ![QuotaOption.enabled, QuotaOption.objects].contains(key)
        }
        let lost = options.keys.filter { key in
            reserved.contains(key) || Self.lostOptions.contains(where: key.hasPrefix)
        }
        let checked = await core.check(options.filter { !lost.contains($0.key) }, on: volume)
        let changes = checked.accepted.filter { volume.options[$0.key] != $0.value }
        if !changes.isEmpty { try await core.setOptions(changes, of: volume, for: call) }
        return (lost + checked.refused.keys).sorted()
    }

    private func setQuota(of definition: VolumeDefinition?) async throws(GD2Error) -> [String] {
        guard let definition, definition.options[QuotaOption.enabled] == "on" else { return [] }
        let volume = try await existingVolume()
        let call = RouteCall(caller: call.caller, parameters: ["volume": "\(volume.id)"])
        if !QuotaOption.isOn(volume) { try await QuotaRoutes.enable(call, core) }
        var missing = 0
        for limits in definition.quota {
            for (limit, isSize) in [(limits.size, true), (limits.objects, false)] {
                guard let limit else { continue }
                let request = QuotaLimitReq(
                    path: limits.path, size: isSize ? "\(limit.hard)" : nil,
                    objects: isSize ? nil : limit.hard,
                    softPercent: limit.softPercent.map { "\($0)%" })
                do { try await LimitRoutes.set(request, call, core) } catch {
                    guard error.code == .notFound else { throw error }
                    missing += 1
                }
            }
        }
        return missing == 0
            ? [] : ["\(missing.counted("quota limit")) on directories that do not exist"]
    }
}

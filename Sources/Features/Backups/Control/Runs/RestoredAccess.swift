import Feature
import GD2Error
import GlusterModel

/// Keeps a restore from readmitting the clients that have lost access since the backup.
enum RestoredAccess {
    /// Returns nil if the volume was deleted or belongs to another cluster.
    static func origin(_ id: VolumeID?, _ core: any VolumeCore) async throws(GD2Error) -> Volume? {
        guard let id else { return nil }
        do { return try await core.volume("\(id)") } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    /// Returns the options to set on `target`. A volume that was ever started may have files of its
    /// own, so its access is only narrowed.
    static func options(_ saved: [String: String], origin: Volume?, target: Volume)
        -> [String: String]
    {
        let options: [String: String] = origin?.accessRules.applied(to: saved) ?? saved
        guard target.head.state != .created else { return options }
        let own = target.accessRules
        let merged = AccessRules(target.options.merging(options) { $1 })
        let (wider, narrower) = (merged.widerKeys(than: own), own.widerKeys(than: merged))
        return options.filter { key, _ in
            !wider.contains(key) && (own.options[key] == nil || narrower.contains(key))
        }
    }

    /// `target` is nil if the restore creates the volume.
    static func notes(origin: Volume?, target: Volume?, appliesOptions: Bool) -> [String] {
        guard let origin else {
            let note =
                "the original volume is not in this cluster, so the saved access options may be "
                + "outdated; afterwards, check glustercli volume access"
            return appliesOptions ? [note] : []
        }
        guard var result = target else {
            return ["the new volume gets the current access options of volume \(origin.name)"]
        }
        var notes: [String] = []
        if appliesOptions {
            let changes = options([:], origin: origin, target: result)
            result.options.merge(changes) { $1 }
            notes.append(
                "the saved options and quota limits are restored, but with the current access "
                    + "options of volume \(origin.name)")
        }
        let wider = result.accessRules.widerKeys(than: origin.accessRules)
        guard !wider.isEmpty else { return notes }
        notes.append(
            "volume \(result.name) may admit clients or users that volume \(origin.name) rejects, "
                + "because of its own \(wider.joined(separator: ", ")); see glustercli volume "
                + "access \(result.name)")
        return notes
    }
}

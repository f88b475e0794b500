import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// The volumes of the exports. gd2-rest works with their current names, whereas the records keep
/// the names that the servers have mounted (``Export/volume``).
struct ExportedVolumes {
    /// Keyed by the name in the records. An unreadable volume is missing, so that its exports can
    /// still be listed and deleted.
    private var volumes: [VolumeName: Volume] = [:]

    init(of stored: ExportRecords, _ core: any VolumeCore) async throws(GD2Error) {
        for name in Set(stored.exports.values.map(\.volume)) {
            do { volumes[name] = try await core.volume("\(name)") } catch {
                guard error.code == .notFound else { continue }
                volumes[name] = try await core.volumes().first { $0.allNames.contains(name) }
            }
        }
    }

    func volume(of export: Export) -> Volume? {
        volumes.values.first { $0.allNames.contains(export.volume) }
    }

    func isPaused(_ export: Export) -> Bool {
        volumes.values.contains { $0.head.state != .started && $0.allNames.contains(export.volume) }
    }

    func withCurrentNames(_ records: ExportRecords) -> ExportRecords {
        Self.renaming(records, volumes.mapValues(\.name))
    }

    func withStoredNames(_ records: ExportRecords) -> ExportRecords {
        var names: [VolumeName: VolumeName] = [:]
        for (stored, volume) in volumes { names[volume.name] = stored }
        return Self.renaming(records, names)
    }

    private static func renaming(_ records: ExportRecords, _ names: [VolumeName: VolumeName])
        -> ExportRecords
    {
        var renamed = records
        for (key, export) in records.exports {
            renamed.exports[key]?.volume = names[export.volume] ?? export.volume
        }
        return renamed
    }
}

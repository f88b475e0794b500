import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Rejects an existing directory as the trash: files deleted inside the trash are not kept.
struct TrashDirectoryAdmission: Admission {
    private static let key = "features.trash-dir"

    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .options(let volume, let after) = change,
            let name = Self.newName(from: volume.options, to: after)
        else { return [] }
        let answers = await core.query(
            BrickDetailCalls.hasEntry, BrickDetailCalls.Entry(volume: volume.id, name: name),
            on: Set(volume.topology.bricks.map(\.peer)))
        // Every brick has every directory, so one response is enough.
        let found = answers.values.compactMap { try? $0.get() }
        let failure = "cannot use /\(name) as the trash directory of volume \(volume.name)"
        if found.isEmpty { try core.requireAll(answers, or: failure) }
        guard found.contains(true) else { return [] }
        throw GD2Error(.conflict, "\(failure): the path already exists; choose another name")
    }

    static func newName(from old: [String: String], to new: [String: String]) -> String? {
        new[key] == old[key, default: ".trashcan"] ? nil : new[key]
    }
}

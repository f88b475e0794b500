import Feature
import GD2Error
import Glibc
import GlusterModel

/// Rejects an existing directory as the trash: files deleted inside the trash are not kept.
struct TrashDirectoryAdmission: Admission {
    struct Request: Sendable, Codable {
        var volume: VolumeID
        var name: String
    }

    private static let key = "features.trash-dir"
    private static let question = NodeQuery<Request, Bool>("brick-details.has-entry")

    static let handler = NodeHandler(question) { request, node throws(GD2Error) in
        let bricks = try await node.knownVolume(request.volume).bricks(of: node.peer)
        let found = bricks.compactMap { exists(request.name, in: "\($0.path)") }
        guard !found.isEmpty else { throw GD2Error(.unavailable, "its bricks are unreadable") }
        return found.contains(true)
    }

    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        guard case .options(let volume, let after) = change,
            let name = Self.newName(from: volume.options, to: after)
        else { return [] }
        let answers = await core.query(
            Self.question, Request(volume: volume.id, name: name),
            on: Set(volume.topology.bricks.map(\.peer)))
        // Every brick has every directory, so one response is enough.
        let found = answers.values.compactMap { try? $0.get() }
        let failure = "cannot use /\(name) as the trash of volume \(volume.name)"
        if found.isEmpty { try core.requireAll(answers, or: failure) }
        guard found.contains(true) else { return [] }
        throw GD2Error(.conflict, "\(failure): it already exists; choose another name")
    }

    static func newName(from old: [String: String], to new: [String: String]) -> String? {
        new[key] == old[key, default: ".trashcan"] ? nil : new[key]
    }

    /// Returns nil if the brick is unreadable. Bricks create `.glusterfs` when they first start.
    static func exists(_ name: String, in brick: String) -> Bool? {
        if name == ".glusterfs" || name.contains("/") || access("\(brick)/\(name)", F_OK) == 0 {
            return true
        }
        return errno == ENOENT && access(brick, F_OK) == 0 ? false : nil
    }
}

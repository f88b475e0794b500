import GD2Error
import GlusterModel
public import RESTAPI

extension CommonOptions {
    /// The volume with that name or id, or all volumes for `all`.
    public func volumes(named name: String) async throws -> [VolumeInfo] {
        let client = try client
        if name == "all" { return try await client.volumes() }
        return [try await client.volume(name)]
    }

    /// Prints the changed volume; as a table, "volume gv0 " and `outcome`.
    public func report(_ volume: VolumeInfo, _ outcome: String) throws {
        try render(volume, as: output, names: [volume.name]) {
            "volume \(volume.name) \(outcome)\n"
        }
    }

    /// For a question: whether gd2 made bricks of the volume. False where nobody is asked.
    public func isSized(_ name: String) async -> Bool {
        guard !yes, mode != .script else { return false }
        return (try? await client.volume(name))?.capacity != nil
    }
}

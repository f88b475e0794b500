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
}

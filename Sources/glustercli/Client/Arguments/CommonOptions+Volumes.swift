package import RESTAPI

extension CommonOptions {
    /// The volume with that name or id, or all volumes for `all`.
    package func volumes(named name: String) async throws -> [VolumeInfo] {
        let client = try client
        if name == "all" { return try await client.volumes() }
        return [try await client.volume(name)]
    }

    /// Prints the changed volume. In table format, prints "volume gv0 " followed by `outcome`.
    package func report(_ volume: VolumeInfo, _ outcome: String) throws {
        try render(volume, as: output, names: [volume.name]) {
            "volume \(volume.name) \(outcome)\n"
        }
    }

    /// Returns the volume, to word a prompt. With `--yes`, it returns nil without a request.
    package func volumeForPrompt(_ name: String) async throws -> VolumeInfo? {
        guard !yes, mode != .script else { return nil }
        return try await client.volume(name)
    }
}

/// Throws if `name` cannot be a volume's name or id. Every request does this check; call it to
/// report a bad name before other bad arguments.
package func checkVolumeName(_ name: String) throws { _ = try API.volumeInfo(name) }

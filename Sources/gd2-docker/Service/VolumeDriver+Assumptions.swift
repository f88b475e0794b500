import Claims
import Logging

/// `Get` cannot report that the answer is unknown: after any error, Docker creates an empty local
/// volume. A name that may be a claim is therefore reported as a volume, and `Mount` fails instead.
///
/// Both runtimes skip `Create` after a successful `Get` (moby, volume/service/store.go, `create`;
/// podman, `makeVolumeInPluginIfNotExist`). A wrong assumption is therefore kept until a mount has
/// reported it, so that a volume that seemed to be created does not silently become a local one.
extension VolumeDriver {
    /// Returns nil for a volume that is only assumed to exist.
    func getOrAssume(_ name: String) async throws -> KnownVolume? {
        do {
            let volume = try await get(name)
            try? assumed.set(name, nil)
            return volume
        } catch {
            if try assumed.get(name) != nil { return nil }
            guard try await mayExist(name, after: ClaimError(error)) else { throw error }
            log.warning(
                "volume assumed to exist", metadata: ["volume": "\(name)", "error": "\(error)"])
            // A full state directory must not turn the response into an error.
            if try assumed.names().count < Limits.assumedNamesMax { try? assumed.set(name, true) }
            return nil
        }
    }

    /// Like ``require(_:)``, but reports and drops a wrong assumption.
    func confirm(_ name: String) async throws -> KnownVolume {
        do { return try await require(name) } catch  where ClaimError(error).kind == .notFound {
            guard try assumed.get(name) != nil else { throw error }
            try assumed.set(name, nil)
            throw ClaimError(
                .notFound,
                "the volume was not created, because gd2 or a pool was unavailable at the time; "
                    + "run docker volume create again")
        }
    }

    private func mayExist(_ name: String, after error: ClaimError) async throws -> Bool {
        guard error.kind != .notFound else { return false }
        if try error.isRenamed || known.names().contains(name) { return true }
        // Docker also looks up the random name of each new anonymous volume.
        if name.utf8.count == 64, name.allSatisfy(\.isHexDigit) { return false }
        if configuration.strictLookups { return true }
        // If gd2 responds, the lookup failed in a pool.
        let responds = try? await within(Limits.probeTime) { () -> Bool in
            _ = try await api.volume(
                currentlyNamed: configuration.volumePrefix + "probe", isFresh: true)
            return true
        }
        guard responds == true else { return false }
        // The outage may also have just ended.
        do { _ = try await within(Limits.probeTime) { try await self.get(name) } } catch {
            return ClaimError(error).kind != .notFound
        }
        return true
    }
}

package import FeatureAPI
import GD2Error
package import RESTAPI

/// The part of the REST API that claims need. The provisioner role allows all of it.
package protocol VolumeAPI: Sendable {
    /// Returns nil only if the store has no such volume. With `isFresh`, the result never comes
    /// from an outdated mirror. For a former name, it throws the server's `notFound`.
    func volume(currentlyNamed name: String, isFresh: Bool) async throws -> VolumeInfo?
    /// Returns the volumes whose metadata has `key`, or all. With `isComplete`, it throws if a
    /// rename has moved one of them out of the token's patterns.
    func volumes(withKey key: String?, isComplete: Bool) async throws -> [VolumeInfo]
    /// Returns the running or last rebalance or brick removal.
    func migration(ofVolume id: String) async throws -> RebalanceStatus?
    /// Returns the directories with a quota limit. Only older versions of gd2 need bricks for this.
    func limitedPaths(ofVolume id: String) async throws -> [String]
    func quotaCrawls(ofVolume id: String) async throws -> [BrickCrawl]
    func exports(ofVolume id: String) async throws -> [ExportedPath]
    /// Returns nil if the snapshot does not exist.
    func snapshot(_ name: String) async throws -> SnapInfo?
    func snapshots(of volume: String?) async throws -> [SnapInfo]
    func health(of volume: String?) async throws -> [VolumeHealthInfo]
    func capacity(for request: VolCreateReq, bricks: Int, dataBricks: Int) async throws
        -> CapacityInfo
    func apply(_ change: ClusterChange) async throws
}

/// A change to the cluster. It names its volume by ID, so that it cannot affect a later volume with
/// the same name.
package enum ClusterChange: Sendable {
    case create(VolCreateReq)
    case clone(snapshot: String, SnapCloneReq)
    case start(id: String)
    case stop(id: String)
    case delete(id: String)
    /// Does nothing if the volume is already that large.
    case grow(id: String, toBytes: UInt64)
    case setMetadata(id: String, [String: String])
    case setOptions(id: String, [String: String])
    case enableQuota(id: String)
    case setLimit(id: String, path: String, bytes: UInt64)
    case removeLimit(id: String, path: String)
    case createSnapshot(SnapCreateReq)
    case deleteSnapshot(String)
}

extension VolumeAPI {
    /// Finds a volume by its current name or a former one, which no other volume can have.
    func volume(_ name: String, isFresh: Bool = false) async throws -> VolumeInfo? {
        let current: String
        do {
            return try await volume(currentlyNamed: name, isFresh: isFresh)
        } catch let error as GD2Error {
            current = try await currentName(of: name, after: error)
        }
        do {
            if let found = try await volume(currentlyNamed: current, isFresh: isFresh),
                found.allNames.contains(name)
            {
                return found
            }
        } catch let error as GD2Error where error.code == .notAllowed {
            throw ClaimError.renamed(
                .denied,
                "volume \(name) was renamed to \(current), which is outside the plugin's volume "
                    + "patterns; add the new name with glustercli user set, or rename the "
                    + "volume back"
            )
        }
        throw ClaimError(.unavailable, "volume \(name) was changed by another request")
    }

    private func currentName(of name: String, after error: GD2Error) async throws -> String {
        if let current = error.fields[VolumeInfo.renamedField] { return current }
        guard error.code != .notFound else {
            throw ClaimError.renamed(
                .unavailable,
                "\(error.message); upgrade gd2 on all nodes, or rename the volume back")
        }
        guard error.code == .notAllowed else { throw error }
        // The token's patterns may have only the new name.
        let all = try await volumes(withKey: nil, isComplete: false)
        guard let found = all.first(where: { $0.allNames.contains(name) }) else { throw error }
        return found.name
    }

    /// Throws if one of the `directories`, or a directory below it, is exported.
    func requireUnexported(_ directories: [String], of volume: VolumeInfo, toDelete name: String)
        async throws
    {
        let roots = directories.map { Array("\($0)/".utf8) }
        for export in try await exports(ofVolume: volume.id)
        where roots.contains(where: { "\(export.path)/".utf8.starts(with: $0) }) {
            throw ClaimError(
                .refused,
                "cannot delete \(name): it is exported over NFS or SMB; "
                    + "run glustercli export delete \(export.name) first")
        }
    }

    /// Applies a change whose object may already be gone.
    func applyIfPresent(_ change: ClusterChange) async throws {
        do { try await apply(change) } catch  where ClaimError(error).kind == .notFound {}
    }
}

extension VolumeInfo {
    var allNames: [String] { [name] + (formerNames ?? []) }

    /// Returns the name in the metadata under `key`, unless a clone has copied it from its source.
    func ownName(under key: String) -> String? {
        metadata[key].flatMap { allNames.contains($0) ? $0 : nil }
    }

    /// The hosts of the first bricks. Each of them serves the volume's volfile.
    var servers: [String] {
        var seen: Set<String> = []
        let hosts = subvols.flatMap(\.bricks).map(\.host).filter { seen.insert($0).inserted }
        return Array(hosts.prefix(Limits.serversMax / 2))
    }
}

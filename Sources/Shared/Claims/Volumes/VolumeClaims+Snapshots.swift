import FeatureAPI
import FoundationEssentials
import RESTAPI

/// Snapshots of whole volumes. The mark is the snapshot's description.
///
/// gd2 cannot delete a volume that has snapshots, but CSI lets a snapshot outlive its source. Such
/// a volume is stopped and marked, and is deleted with its last snapshot.
extension VolumeClaims {
    func createSnapshot(_ name: String, of source: ClaimHandle) async throws -> ClaimSnapshot {
        let mark = ClaimMark(owner: owner.name, name: name, origin: "\(source)")
        let info = try await whileLocked { try await take(owner.key(name), of: source, mark) }
        guard let snapshot = snapshot(info) else {
            throw ClaimError(
                .unavailable, "cannot determine the size or creation time of snapshot \(name)")
        }
        return snapshot
    }

    func snapshot(_ handle: SnapshotHandle) async throws -> ClaimSnapshot? {
        guard case .snapshot(let volume, let name, _) = handle, try await api.volume(volume) != nil,
            let found = try await api.snapshot(name).flatMap(snapshot)
        else { return nil }
        return found.handle == handle ? found : nil
    }

    func snapshots(of volume: String?) async throws -> [ClaimSnapshot] {
        var current: String?
        if let volume {
            guard let found = try await api.volume(volume) else { return [] }
            current = found.name
        } else {
            // This throws if the list would omit the snapshots of a renamed volume.
            _ = try await claims()
        }
        return try await api.snapshots(of: current).filter { $0.info.name.hasPrefix(owner.prefix) }
            .compactMap(snapshot)
    }

    func deleteSnapshot(_ handle: SnapshotHandle, named name: String, of volume: String)
        async throws
    {
        try await whileLocked {
            guard try await api.volume(volume, isFresh: true) != nil else { return }
            if let info = try await api.snapshot(name), Self.handle(of: info) == handle {
                guard snapshot(info) != nil else {
                    throw ClaimError(
                        .refused,
                        "cannot delete snapshot \(name): it was not created by \(owner.name)")
                }
                try await api.applyIfPresent(.deleteSnapshot(name))
            }
            try await deleteIfUnused(volume)
        }
    }

    /// Deletes a claim's volume, or keeps it for its snapshots.
    func retire(_ volume: VolumeInfo) async throws {
        // gd2 would refuse the deletion only after the stop had interrupted the export.
        try await api.requireUnexported([""], of: volume, toDelete: "volume \(volume.name)")
        let snapshots = try await api.snapshots(of: volume.name)
        if let other = snapshots.first(where: { mark(of: $0) == nil })?.info.name {
            throw ClaimError(
                .refused,
                "cannot delete volume \(volume.name): its snapshot \(other) was not created by "
                    + "\(owner.name); run glustercli snapshot delete \(other) first")
        }
        guard !snapshots.isEmpty else { return try await stopAndDelete(volume) }
        try await api.apply(.setMetadata(id: volume.id, [Key.phase: Claim.Phase.deleted.rawValue]))
        if volume.state == .started { try await api.apply(.stop(id: volume.id)) }
        // The last snapshot may have been deleted before the mark was written.
        try await deleteIfUnused(volume.name)
    }

    /// Returns the name of the snapshot from which volume `key` is cloned.
    func snapshotToClone(_ origin: ClaimOrigin, for key: String, _ size: SizeRange) async throws
        -> String
    {
        let info: SnapInfo
        switch origin {
        case .claim(.existing): throw origin.missing
        case .claim(.directory), .snapshot(.copy):
            throw ClaimError(
                .invalid,
                "cannot copy \(origin) to a separate volume: the source is a directory in a "
                    + "shared volume, so the copy must be one too; set the \"pool\" parameter to "
                    + "the name of a shared volume")
        case .snapshot(let handle):
            guard case .snapshot(let volume, let name, _) = handle,
                try await api.volume(volume, isFresh: true) != nil,
                let found = try await api.snapshot(name), snapshot(found)?.handle == handle
            else { throw origin.missing }
            info = found
        case .claim(let source):
            info = try await take(Self.cloneSnapshot(key), of: source, cloneMark(key, source))
        }
        _ = try size.choose(atLeast: info.info.capacity ?? 1)
        return info.info.name
    }

    /// Deletes the snapshot that was taken only to clone a claim.
    func dropCloneSnapshot(for key: String, origin: ClaimOrigin?) async throws {
        guard case .claim(let source) = origin, case .volume = source else { return }
        let name = Self.cloneSnapshot(key)
        if let info = try await api.snapshot(name), mark(of: info) == cloneMark(key, source) {
            try await api.applyIfPresent(.deleteSnapshot(name))
        }
        try await deleteIfUnused(source.volume)
    }

    private static func cloneSnapshot(_ key: String) -> String { key + "-source" }

    private func cloneMark(_ key: String, _ source: ClaimHandle) -> ClaimMark {
        ClaimMark(owner: owner.name, name: key, origin: "\(source)", isTemporary: true)
    }

    private func take(_ name: String, of source: ClaimHandle, _ mark: ClaimMark) async throws
        -> SnapInfo
    {
        let volume = try await api.volume(source.volume, isFresh: true)
        if try await api.snapshot(name) == nil {
            guard let volume, let claim = claim(volume), claim.handle == source,
                claim.phase == .ready
            else { throw ClaimOrigin.claim(source).missing }
            let request = SnapCreateReq(
                volume: volume.id, name: name, description: try mark.encoded())
            do { try await api.apply(.createSnapshot(request)) } catch {
                // A request that was repeated on another node fails with a conflict.
                guard try await api.snapshot(name) != nil else { throw error }
            }
        }
        guard let info = try await api.snapshot(name) else {
            throw ClaimError(.unavailable, "snapshot \(name) was deleted by another request")
        }
        guard self.mark(of: info) == mark else {
            throw ClaimError(.exists, "snapshot \(name) already exists with a different source")
        }
        return info
    }

    private func deleteIfUnused(_ name: String) async throws {
        guard let volume = try await api.volume(name, isFresh: true),
            claim(volume)?.phase == .deleted, try await api.snapshots(of: volume.name).isEmpty
        else { return }
        try await stopAndDelete(volume)
    }

    private func stopAndDelete(_ volume: VolumeInfo) async throws {
        if volume.state == .started { try await api.apply(.stop(id: volume.id)) }
        try await api.applyIfPresent(.delete(id: volume.id))
    }

    private func mark(of info: SnapInfo) -> ClaimMark? {
        ClaimMark.decoded(info.description).flatMap { $0.owner == owner.name ? $0 : nil }
    }

    private static func handle(of info: SnapInfo) -> SnapshotHandle {
        // The source's handle has the name that does not change with a rename.
        let origin = ClaimMark.decoded(info.description)?.origin
        let volume = origin.flatMap { ClaimHandle($0) }?.volume ?? info.volume
        return .snapshot(volume: volume, name: info.info.name, id: String(info.info.id.prefix(8)))
    }

    private func snapshot(_ info: SnapInfo) -> ClaimSnapshot? {
        guard let mark = mark(of: info), mark.isTemporary != true,
            let source = mark.origin.flatMap(ClaimHandle.init), let bytes = info.info.capacity,
            let created = try? Date(info.createdAt, strategy: .iso8601)
        else { return nil }
        return ClaimSnapshot(
            handle: Self.handle(of: info), source: source, bytes: bytes,
            createdSeconds: Int64(created.timeIntervalSince1970))
    }
}

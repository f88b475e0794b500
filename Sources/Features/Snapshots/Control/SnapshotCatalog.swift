import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// The snapshots in the store.
struct SnapshotCatalog {
    let core: any VolumeCore

    /// Lists the snapshots of one volume, given by name or ID, or of all volumes that have any.
    func all(of volume: String?) async throws(GD2Error) -> [SnapList] {
        var volumes: [Volume]
        if let volume, !volume.isEmpty {
            volumes = [try await core.volume(volume)]
        } else {
            let ids = Set(try await core.takenNames(Snapshot.feature).values)
            volumes = try await core.volumes().filter { ids.contains($0.id) }
        }
        let lists = await volumes.gather { volume -> [Result<SnapList, GD2Error>] in
            do throws(GD2Error) { return [.success(try await list(of: volume))] } catch {
                return [.failure(error)]
            }
        }
        return try lists.map { list throws(GD2Error) in try list.get() }.sorted {
            $0.volume < $1.volume
        }
    }

    private func list(of volume: Volume) async throws(GD2Error) -> SnapList {
        let snapshots = try await snapshots(of: volume)
        let incomplete = try await MissingCopies.find(in: snapshots, core)
        let sorted = snapshots.sorted { ($0.value.takenMs, $0.key) < ($1.value.takenMs, $1.key) }
        var list = SnapList(volume: "\(volume.name)", snapshots: [])
        for (name, snapshot) in sorted {
            var info = try await info(snapshot, Snapshot.name(name))
            info.warning = incomplete[name]?.warning
            list.snapshots.append(info)
        }
        return list
    }

    func snapshots(of volume: Volume) async throws(GD2Error) -> [String: Snapshot] {
        try await core.records(Snapshot.self, Snapshot.feature, of: volume)
    }

    func snapshot(_ name: VolumeName) async throws(GD2Error) -> Snapshot {
        let owner = try await core.takenNames(Snapshot.feature)["\(name)"]
        if let owner {
            let volume = try await core.volume("\(owner)")
            if let found = try await snapshots(of: volume)["\(name)"] { return found }
        }
        throw GD2Error(.notFound, "snapshot \(name) does not exist; see glustercli snapshot list")
    }

    func info(_ snapshot: Snapshot, _ name: VolumeName) async throws(GD2Error) -> SnapInfo {
        var volume: Volume
        do { volume = try snapshot.volume(named: name) } catch {
            throw GD2Error(.internal, "snapshot \(name): \(error)")
        }
        if try await SnapshotChange(snapshot, name, core).serving()?.head.state == .started {
            volume.head.state = .started
        }
        // The volume may have been renamed since.
        let parent = try await core.volume("\(snapshot.head.id)")
        let taken = Date(timeIntervalSince1970: Double(snapshot.takenMs) / 1_000)
        return SnapInfo(
            info: try await core.info(of: volume), volume: "\(parent.name)",
            description: snapshot.description ?? "", createdAt: taken.formatted(.iso8601))
    }
}

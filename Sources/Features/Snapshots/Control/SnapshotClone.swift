import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Transaction

/// A new volume with the files of a snapshot.
struct SnapshotClone {
    var volume: Volume
    let input: CloneStep
    /// The snapshot, with each brick on the disk that holds its clone.
    let placed: Snapshot
    /// Warnings for a dry run.
    let notes: [String]
    private let core: any VolumeCore

    init(
        _ spec: SnapCloneReq, of snapshot: Snapshot, _ name: VolumeName, _ core: any VolumeCore
    ) async throws(GD2Error) {
        self.core = core
        let own = try Snapshot.name(spec.name, of: "volume")
        guard try await core.volumes().allSatisfy({ $0.name != own }) else {
            throw GD2Error(.conflict, "volume \(own) already exists; choose another name")
        }
        try UserMetadata.check(spec.metadata ?? [:])
        guard spec.metadata?[SharedStorage.metadataKey] == nil else {
            throw GD2Error(.invalid, "metadata key \(SharedStorage.metadataKey) is reserved")
        }
        let missing = try await snapshot.missingCopies(
            on: core.allPeers(), or: "cannot clone snapshot \(name)", core)
        let substitutes = snapshot.substitutes(for: missing)
        let offline = missing.subtracting(substitutes.keys)
        placed = snapshot.placing(substitutes)
        var notes: [String] = snapshot.topology.subvolumes.flatMap { set -> [String] in
            let isComplete = snapshot.isComplete(
                set, with: set.filter { !missing.contains($0.index) })
            return set.filter { missing.contains($0.index) }.map { brick -> String in
                let cause = "the snapshot data of brick \(core.name(of: brick)) is unavailable"
                if let source = substitutes[brick.index] {
                    return "\(cause), so that brick would be a second clone of "
                        + "\(core.name(of: source)), on the same disk"
                }
                return "\(cause), so that brick would be offline in the clone"
                    + (isComplete ? "" : "; the clone may have missing or outdated files")
            }
        }
        let origin = try await core.volume("\(snapshot.head.id)")
        if origin.accessRules != AccessRules(snapshot.options) {
            notes.append(
                "the current access options of volume \(origin.name) would apply, not those "
                    + "saved in the snapshot")
        }
        self.notes = notes
        var generator = SystemRandomNumberGenerator()
        volume = try Self.volume(own, VolumeID(using: &generator), of: placed)
        input = CloneStep(
            copies: snapshot.topology.bricks.reduce(into: [:]) { copies, brick in
                let source = substitutes[brick.index] ?? brick
                copies[brick.index] = source.copyName(
                    of: snapshot.id, on: snapshot.disks?[source.index])
            }, former: snapshot.head.volfileName, missing: offline.isEmpty ? nil : offline.sorted())
        // A client that has lost access to the volume must not read its snapshots.
        volume.options = origin.accessRules.applied(to: volume.options)
        if origin.isSharedStorage { volume.options[AccessRules.allowKey] = AccessRules.noClients }
        if let metadata = spec.metadata { volume.head.metadata = metadata }
        Self.stop(offline, in: &volume)
    }

    /// Bricks without a copy stay stopped, as after `reset-brick start`, until they are replaced.
    /// They are assigned to a reachable node, because their original node may no longer exist.
    private static func stop(_ missing: Set<Int>, in volume: inout Volume) {
        let bricks = volume.topology.bricks
        guard !missing.isEmpty,
            let host = bricks.first(where: { !missing.contains($0.index) })?.peer
        else { return }
        volume.head.resetting = missing.sorted()
        for place in bricks.indices where missing.contains(bricks[place].index) {
            (volume.topology.bricks[place].peer, volume.topology.bricks[place].space) = (host, nil)
        }
    }

    private static func volume(
        _ name: VolumeName, _ id: VolumeID, of snapshot: Snapshot
    ) throws(GD2Error) -> Volume {
        var head = VolumeHead(
            id: id, name: name, state: .created, generation: 1,
            bricksCount: snapshot.topology.bricks.count, digest: "")
        head.metadata = snapshot.head.metadata
        // Pending heals name bricks by their indices.
        head.nextIndex = snapshot.head.nextIndex
        var topology = snapshot.topology
        var generator = SystemRandomNumberGenerator()
        for place in topology.bricks.indices {
            let brick = topology.bricks[place]
            let path = clonePath(of: brick, name, id, on: snapshot.disks?[brick.index])
            do { topology.bricks[place].path = try BrickPath(validating: path) } catch {
                throw GD2Error(
                    .invalid, "cannot create volume \(name) with brick path \(path): \(error)")
            }
            topology.bricks[place].id = BrickID(using: &generator)
        }
        var volume = Volume(head: head, topology: topology, options: kept(snapshot.options))
        volume.takeQuotaNotes(of: snapshot.volume)
        return volume
    }

    /// Returns a path next to the brick on btrfs, or in a separate file system on LVM and ZFS.
    private static func clonePath(
        of brick: Brick, _ name: VolumeName, _ id: VolumeID, on disk: BrickDisk?
    ) -> String {
        let path = "\(brick.path)"
        guard let disk else {
            let parent = path[..<(path.lastIndex(of: "/") ?? path.startIndex)]
            // An earlier clone with this name may still be in the trash.
            let suffix = brick.space == nil ? "" : "-\("\(id)".prefix(8))"
            return "\(parent)/\(name)-\(brick.index)\(suffix)"
        }
        let own = brick.copyLabel(of: id)
        let mount =
            disk.isZFS
            ? CloneDataset(pool: disk.group, name: own).directory
            : CloneDisk(group: disk.group, volume: own).directory
        return mount + path.dropFirst(disk.mount.directory.utf8.count)
    }

    /// Drops the options of features that have additional state, which a clone does not inherit:
    /// quota limits and geo-replication sessions.
    private static func kept(_ options: [String: String]) -> [String: String] {
        let lost = ["features.quota", "features.inode-quota", "geo-replication.", "changelog."]
        return options.filter { option in !lost.contains { option.key.hasPrefix($0) } }
    }

    func execute(for call: RouteCall) async throws(GD2Error) {
        let json: JSONValue
        do { json = try JSONValue(encoding: input) } catch {
            throw GD2Error(.internal, "cannot encode a job step: \(error)")
        }
        try await core.adopt(volume, with: .cloneBricks, json, for: call)
    }
}

import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// Snapshots and snapshot schedules. Both refer to their volume by ID.
struct SnapshotDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        let taken = try await core.takenNames(Snapshot.feature)
        let names: [String] = taken.filter { $0.value == volume.id }.keys.sorted()
        let schedules: [String] = try SnapshotSchedules(intactIn: volume).all.map { "\($0.name)" }
        return names.map { Self.snapshot($0, among: names.count, of: volume.name) }
            + schedules.map { Self.schedule($0) }
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        var found: [AccessInfo] = []
        for (name, snapshot) in try await SnapshotCatalog(core: core).snapshots(of: volume) {
            var info = AccessInfo("snapshot", name, admits: "no clients (not activated)")
            do throws(GD2Error) {
                let serving = try await core.volume(snapshot.servingName)
                let follows = serving.accessRules.canFollow(volume.accessRules)
                info.admits =
                    follows
                    ? "the clients of the volume, read-only"
                    : "only the nodes, until it is deactivated and activated again"
                info.isOpen = follows && volume.accessRules.isOpen && !volume.isSharedStorage
                // An older gd2-pmap serves the lists that were saved at activation.
                if serving.isMoreOpen(than: volume), (try? await core.require(.dependents)) == nil {
                    info.admits = "the clients it had at activation, until all nodes are upgraded"
                    info.isOpen = serving.accessRules.isOpen
                }
            } catch {
                guard error.code == .notFound else { throw error }
            }
            found.append(info)
        }
        return found.sorted { $0.name < $1.name }
    }

    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] {
        let found = try await Self.snapshots(core) { $0.peer == node }
        guard !found.isEmpty else { return [] }
        let remaining = try await core.allPeers().subtracting([node])
        return found.map { entry -> NodeDependent in
            let isNeeded = entry.snapshot.blockers { !remaining.contains($0.peer) } != nil
            let cause =
                "node \(core.peerName(node)): snapshot \(entry.name) cannot be read without the "
                + "node's bricks; clone or delete the snapshot first"
            let replacement = GD2Error(.conflict, "cannot replace \(cause)")
            let removal = GD2Error(.conflict, "cannot remove \(cause), or add --force")
            let pause = "snapshot \(entry.name) would be unreadable until the node is back"
            return NodeDependent("snapshot", entry.name) { change in
                switch change {
                case .stop: return isNeeded ? .pauses(pause) : .unaffected
                case .replace: return isNeeded ? .blocks(replacement) : .unaffected
                case .remove: return isNeeded ? .blocks(removal) : .unaffected
                }
            }
        }
    }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    {
        // A copy stays on the device after its brick has moved.
        let isOnDevice: @Sendable (Brick) -> Bool = {
            $0.peer == device.node && $0.space?.device == device.path
        }
        // Bricks that gd2 did not create outlive the device, but not its disk.
        let isInside: @Sendable (Brick) -> Bool = {
            $0.peer == device.node && $0.space == nil && "\($0.path)/".hasPrefix(device.path + "/")
        }
        let found = try await Self.snapshots(core) { isOnDevice($0) || isInside($0) }
        // Such a brick keeps its path on a new disk, so only its node can report an earlier loss.
        var inside: [String: Snapshot] = [:]
        for entry in found where entry.snapshot.topology.bricks.contains(where: isInside) {
            inside[entry.name] = entry.snapshot
        }
        let missing = try await MissingCopies.find(in: inside, core)
        return found.map { entry -> DeviceDependent in
            // The store does not record whether the disk of a replaced brick still works.
            let isGone = { (old: Brick) -> Bool in
                if isOnDevice(old) || missing[entry.name]?.gone.contains(old) == true {
                    return true
                }
                return !entry.volume.bricks(of: old.peer).contains { $0.path == old.path }
            }
            let hasCopy: Bool = entry.snapshot.topology.bricks.contains(where: isOnDevice)
            let needsDevice: Bool = hasCopy && entry.snapshot.blockers(among: isGone) != nil
            let needsDisk: Bool = entry.snapshot.blockers { isGone($0) || isInside($0) } != nil
            let loss =
                "snapshot \(entry.name) of volume \(entry.volume.name) would not move, and may be "
                + "unreadable without \(device.path)"
            return DeviceDependent("snapshot", entry.name) { change in
                switch change {
                case .replace: return needsDisk ? .lost(loss) : .unaffected
                case .remove: return needsDevice ? .lost(loss) : .unaffected
                }
            }
        }
    }

    private struct Entry {
        var name: String
        var snapshot: Snapshot
        var volume: Volume
    }

    private static func snapshots(_ core: any VolumeCore, where hasCopy: @Sendable (Brick) -> Bool)
        async throws(GD2Error) -> [Entry]
    {
        let owners = Set(try await core.takenNames(Snapshot.feature).values)
        var found: [Entry] = []
        for volume in try await core.volumes() where owners.contains(volume.id) {
            for (name, snapshot) in try await SnapshotCatalog(core: core).snapshots(of: volume)
            where snapshot.topology.bricks.contains(where: hasCopy) {
                found.append(Entry(name: name, snapshot: snapshot, volume: volume))
            }
        }
        return found.sorted { $0.name < $1.name }
    }

    private static func snapshot(_ name: String, among count: Int, of volume: VolumeName)
        -> VolumeDependent
    {
        let others = count == 1 ? "" : " and \(count - 1) more"
        let refusal = GD2Error(
            .conflict,
            "cannot delete volume \(volume): it has snapshot \(name)\(others); delete its "
                + "snapshots first (glustercli snapshot delete \(name))")
        return VolumeDependent("snapshot", name) { change in
            switch change {
            case .stop, .restore, .newGraph: return .unaffected
            case .delete: return .blocks(refusal)
            case .rename: return .follows("snapshot \(name) would stay with the volume")
            }
        }
    }

    private static func schedule(_ name: String) -> VolumeDependent {
        let subject = "snapshot schedule \(name)"
        return VolumeDependent("snapshot-schedule", name) { change in
            switch change {
            case .stop: return .pauses("\(subject) would pause until the volume is started")
            case .delete: return .lost("\(subject) would be deleted")
            case .rename: return .follows("\(subject) would continue under the new name")
            case .restore, .newGraph: return .unaffected
            }
        }
    }
}

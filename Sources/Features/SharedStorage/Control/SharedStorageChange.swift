package import Feature
import FeatureModel
package import GD2Error
import GlusterModel
package import RESTAPI

/// Enables or disables shared storage. glusterd does this in a hook script (extras/hook-scripts/
/// set/post/S32gluster_enable_shared_storage.sh), after `glusterd_validate_shared_storage`.
package struct SharedStorageChange: Sendable {
    private let core: any VolumeCore
    package let isEnabling: Bool

    private static let name = SharedStorage.volumeName
    private static let bricksMax = 3

    /// Returns nil unless the validated cluster `options` include shared storage.
    package init?(_ options: [String: String], _ core: any VolumeCore) throws(GD2Error) {
        guard let value = options[SharedStorage.optionKey] else { return nil }
        self.core = core
        isEnabling = value == "enable"
        guard options.count == 1 || !isEnabling else {
            throw GD2Error(
                .invalid,
                "cannot enable shared storage together with other options; set "
                    + "\(SharedStorage.optionKey) separately")
        }
    }

    package func plan() async throws -> [PendingChange] {
        let (name, object) = (Self.name, "volume/\(Self.name)")
        guard isEnabling else {
            guard let volume = try await existing(), volume.isSharedStorage else { return [] }
            let text =
                "volume \(name) would be unmounted and deleted; its files would stay on the bricks"
            return [PendingChange(.delete, object, text)]
        }
        let place = SharedStorageCalls.mountPoint
        let start = PendingChange(
            .start, object, "volume \(name) would be started and mounted at \(place) on every node")
        guard try await unfinished() == nil else { return [start] }
        let places = try await bricks().map { "\(core.peerName($0.peer)):\($0.path)" }
        let text = "volume \(name) would be created on \(places.joined(separator: ", "))"
        return [PendingChange(.create, object, text), start]
    }

    package func apply(for call: RouteCall) async throws {
        guard isEnabling else {
            // Each node unmounts the volume when it sees the deletion.
            guard let volume = try await existing(), volume.isSharedStorage else { return }
            return try await core.discard(volume, for: call)
        }
        let volume: Volume
        if let created = try await unfinished() {
            volume = created
        } else {
            volume = try await create(for: call)
        }
        try await core.setStarted(true, volume, for: call)
        // Nodes that are unreachable mount the volume when they return.
        let nodes = Set(try await reachable().keys)
        try core.requireAll(
            await core.perform(SharedStorageCalls.mount, volume.id, on: nodes),
            or: "shared storage is enabled, but some nodes are still trying to mount the volume")
    }

    private func existing() async throws(GD2Error) -> Volume? {
        do { return try await core.volume(Self.name) } catch {
            guard error.code == .notFound else { throw error }
            return nil
        }
    }

    /// Returns the volume that an interrupted attempt created but did not start, or nil if the name
    /// is free.
    private func unfinished() async throws(GD2Error) -> Volume? {
        if let gate = Feature.sharedStorage.gate { try await core.require(gate) }
        guard let volume = try await existing() else { return nil }
        guard volume.isSharedStorage, volume.head.state == .created else {
            // glusterd's text.
            throw GD2Error(.conflict, "Shared storage volume(\(Self.name)) already exists.")
        }
        return volume
    }

    private func create(for call: RouteCall) async throws -> Volume {
        let chosen = try await bricks()
        try core.requireAll(
            await core.perform(SharedStorageCalls.prepare, true, on: Set(chosen.map(\.peer))),
            or: "cannot enable shared storage")
        var replicas = SubvolReq(
            type: "replicate", bricks: chosen.map { BrickReq(peerid: "\($0.peer)", path: $0.path) })
        replicas.replica = chosen.count
        var request = VolCreateReq(name: Self.name, subvols: [replicas])
        request.flags = ["allow-root-dir": true, "create-brick-dir": true]
        request.metadata = [SharedStorage.metadataKey: "enable"]
        return try await core.create(request, for: call)
    }

    /// Chooses up to three nodes. As with glusterd, the node that received the request is last.
    private func bricks() async throws -> [(peer: PeerID, path: String)] {
        let paths = try await reachable()
        let own = try await core.peer("localhost").id
        let usable = try await core.peers().values.filter { !$0.isInMaintenance }
            .sorted { $0.name < $1.name }.map(\.id)
        let ordered = usable.filter { $0 != own } + usable.filter { $0 == own }
        let all = ordered.compactMap { peer in paths[peer].map { (peer: peer, path: $0) } }
        guard all.count > 1 else {
            // glusterd's text.
            throw GD2Error(
                .conflict,
                "More than one node should be up/present in the cluster to enable this option")
        }
        return Array(all.suffix(Self.bricksMax))
    }

    /// Returns the brick path of each node that responds, except for witnesses.
    private func reachable() async throws -> [PeerID: String] {
        let nodes = try await core.peers().filter { !$0.value.isWitness }.keys
        return await core.query(SharedStorageCalls.brickPath, true, on: Set(nodes))
            .compactMapValues { try? $0.get() }
    }
}

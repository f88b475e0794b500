import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// With a single set, DHT passes calls through and gives the root no layout (GlusterFS
/// xlators/cluster/dht/src/dht-helper.c, `dht_init_subvolumes`). When a second set is added, DHT
/// can hide top-level directories. It can also reset the root to mode 000, because it copies the
/// owner and mode only from a brick with a layout (dht-common.c, `dht_revalidate_cbk`). Writing a
/// layout to the existing set beforehand prevents both faults.
enum RootLayout {
    static let attribute = "trusted.glusterfs.dht"
    /// A layout that covers the whole hash range. The fields are the commit hash, hash type, range
    /// start and range end (dht-layout.c, `dht_disk_layout_extract`).
    private static let wholeRange: [UInt8] = [
        0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255, 255,
    ]
    static let emptyRange: [UInt8] = [0, 0, 0, 1] + Array(repeating: 0, count: 12)
    private static let diskWait = TimeAmount.seconds(5)

    /// Writes a root layout to each local brick that does not have one. Returns false if a brick
    /// was skipped because its disk is not mounted or not writable.
    private static let onBricks = NodeAction<VolumeID, Bool>("layout.set-root")
    /// Sets the layout through a client, which records a pending heal for each brick that is down.
    private static let onMount = NodeAction<Outage, Bool>("layout.set-root-mounted")

    static let handlers = [
        NodeHandler(onBricks) { id, node throws(GD2Error) in
            var isComplete = true
            for brick in try await volume(id, node).bricks(of: node.peer)
            where await blocking(within: diskWait, { set(wholeRange, on: "\(brick.path)") }) != true
            {
                isComplete = false
            }
            return isComplete
        },
        NodeHandler(onMount) { outage, node throws(GD2Error) in
            try await node.run(onMount, outage, on: outage.mount(of: volume(outage.volume, node)))
        },
    ]

    static let work = MountedWork(onMount) { _, root throws(GD2Error) in
        guard Xattrs(root).set(attribute, to: wholeRange) else {
            throw GD2Error(.unavailable, String(cString: strerror(errno)))
        }
        return true
    }

    /// `peers` are the volume's nodes that are not fenced.
    static func set(of volume: Volume, on peers: Set<PeerID>, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let answers = await core.perform(onBricks, volume.id, on: peers)
        let missed = volume.topology.bricks.first { brick in
            switch answers[brick.peer] {
            case .success(let isComplete): !isComplete
            // `conflict` comes from an older node, which leaves the root as glusterd would.
            case .failure(let error): error.code != .conflict
            case nil: true
            }
        }
        guard let missed else { return }
        try requireHealable(missed, of: volume, core)
        let outage = await Outage(of: volume, core)
        // Without a pending heal, the skipped brick could become the heal source for its set.
        do { _ = try await core.sendToAny(onMount, outage, of: volume) } catch {
            throw failure(without: missed, of: volume, error.message, core)
        }
    }

    /// If another brick in a dispersed set fails before `missed` has healed, the set reports no
    /// layout at all. DHT then writes a new layout, which hides directories (``TopDirectories``).
    static func requireHealable(_ missed: Brick, of volume: Volume, _ core: any VolumeCore)
        throws(GD2Error)
    {
        guard case .disperse = volume.topology.layout else { return }
        throw GD2Error(
            .conflict,
            "cannot add a second set to volume \(volume.name): a brick on "
                + "\(core.peerName(missed.peer)) is unavailable; bring the brick back online or "
                + "replace it first")
    }

    static func failure(
        without missed: Brick, of volume: Volume, _ reason: String, _ core: any VolumeCore
    ) -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot prepare volume \(volume.name) for a second set: a brick on "
                + "\(core.peerName(missed.peer)) is unavailable, and the volume is not writable "
                + "(\(reason)); bring the brick back online or make the volume writable")
    }

    private static func volume(_ id: VolumeID, _ node: any NodeTools) async throws(GD2Error)
        -> Volume
    {
        let volume = try await node.knownVolume(id)
        guard volume.topology.subvolumes.count == 1 else {
            throw GD2Error(.unavailable, "this node has a different topology of the volume")
        }
        return volume
    }

    /// Does not overwrite an existing layout.
    static func set(_ layout: [UInt8], on root: String) -> Bool {
        guard Xattrs(root).has("trusted.glusterfs.volume-id") else { return false }
        return Xattrs(root).set(attribute, to: layout, mode: .create) || errno == EEXIST
    }
}

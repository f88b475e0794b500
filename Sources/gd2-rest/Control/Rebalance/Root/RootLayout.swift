import Feature
import GD2Error
import GlusterModel
import VolumeData

/// With a single set, DHT passes calls through and gives the root no layout (GlusterFS
/// xlators/cluster/dht/src/dht-helper.c, `dht_init_subvolumes`). When a second set is added, DHT
/// can hide top-level directories. It can also reset the root to mode 000, because it copies the
/// owner and mode only from a brick with a layout (dht-common.c, `dht_revalidate_cbk`). Writing a
/// layout to the existing set beforehand prevents both faults.
enum RootLayout {
    /// `peers` are the volume's nodes that are not fenced.
    static func set(of volume: Volume, on peers: Set<PeerID>, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let answers = await core.perform(RootCalls.setLayout, volume.id, on: peers)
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
        do { _ = try await core.sendToAny(RootCalls.setLayoutMounted, outage, of: volume) } catch {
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
            "cannot add a second disperse set to volume \(volume.name): an existing brick on "
                + "\(core.peerName(missed.peer)) is unavailable; bring the brick back online or "
                + "replace it first")
    }

    static func failure(
        without missed: Brick, of volume: Volume, _ reason: String, _ core: any VolumeCore
    ) -> GD2Error {
        GD2Error(
            .unavailable,
            "cannot add a second replica set to volume \(volume.name): an existing brick on "
                + "\(core.peerName(missed.peer)) is unavailable, and the volume is not writable "
                + "(\(reason)); bring the brick back online or make the volume writable")
    }
}

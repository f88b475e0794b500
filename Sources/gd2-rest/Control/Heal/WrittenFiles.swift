import Feature
import GD2Error
import GlusterModel
import VolumeData

/// A dispersed file is in a brick's index while it is being written, even if no fragment is
/// missing. Heal counts omit such files, which is not safe enough to stop a brick or to report a
/// volume as healed. glfsheal checks each one under the file's lock (GlusterFS ec-heal.c,
/// `ec_get_heal_info`).
enum WrittenFiles {
    /// Returns how many of the `listed` entries of each brick need healing, or nil if glfsheal has
    /// not answered.
    static func pending(among listed: [Int], in volume: Volume, _ core: any VolumeCore) async
        -> [Int]?
    {
        let peers = zip(volume.topology.bricks, listed).filter { $1 > 0 }.map(\.0.peer)
        let answer = await counts(in: volume, on: Set(peers), repeats: 0, core)
        guard let answer else { return listed.map { _ in 0 } }
        return try? answer.result.get()
    }

    static func check(_ removal: BrickRemoval, _ core: any VolumeCore) async throws(GD2Error) {
        let volume = removal.volume
        guard case .disperse = volume.topology.layout else { return }
        let bricks = removal.sets.joined()
        let answer = await counts(
            in: volume, on: Set(bricks.map(\.peer)), repeats: SurveyLimits.writtenFilesRepeats, core
        )
        guard let (peer, result) = answer else { return }
        try core.requireAll(
            [peer: result], or: "cannot check whether volume \(volume.name) is healed")
        let pending = zip(volume.topology.bricks, try result.get())
        guard pending.contains(where: { bricks.contains($0) && $1 > 0 }) else { return }
        throw GD2Error(
            .conflict,
            "volume \(volume.name) has recently written files that still need to heal; try "
                + "again later")
    }

    /// Asks one node at a time, because each report covers all bricks. Returns nil if the indices
    /// of all nodes are empty. A query that is repeated after a timeout awaits the same glfsheal.
    private static func counts(
        in volume: Volume, on peers: Set<PeerID>, repeats: Int, _ core: any VolumeCore
    ) async -> (peer: PeerID, result: Result<[Int], GD2Error>)? {
        var repeats = repeats
        var waiting = peers.sorted()[...]
        while let peer = waiting.first {
            let answer = await core.query(HealCalls.written, volume.id, on: [peer])[peer]
            let result = answer ?? .failure(GD2Error(.unavailable, "the node is unreachable"))
            switch result {
            case .success([]): waiting.removeFirst()
            case .failure(let error) where error.code == .timedOut && repeats > 0: repeats -= 1
            default: return (peer, result)
            }
        }
        return nil
    }
}

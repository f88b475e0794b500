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
        for peer in Set(peers).sorted() {
            let answer = await core.query(HealCalls.written, volume.id, on: [peer])[peer]
            guard case .success(let counts) = answer else { return nil }
            // One report covers all bricks. A node has none if its indices are empty by now.
            if !counts.isEmpty { return counts }
        }
        return listed.map { _ in 0 }
    }

    static func check(_ removal: BrickRemoval, _ core: any VolumeCore) async throws(GD2Error) {
        let volume = removal.volume
        guard case .disperse = volume.topology.layout else { return }
        let bricks = removal.sets.joined()
        let answers = await core.query(HealCalls.written, volume.id, on: Set(bricks.map(\.peer)))
        try core.requireAll(answers, or: "cannot check whether volume \(volume.name) is healed")
        for case .success(let counts) in answers.values
        where zip(volume.topology.bricks, counts).contains(where: {
            bricks.contains($0) && $1 > 0
        }) {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) has recently written files that still need to heal; try "
                    + "again later"
            )
        }
    }
}

import Feature
import GD2Error
import GlusterModel
import VolumeData

/// A dispersed file is in a brick's index while it is being written, even if no fragment is
/// missing. Heal counts omit such files, which is not safe enough before a brick stops. glfsheal
/// checks each one under the file's lock (GlusterFS ec-heal.c, `ec_get_heal_info`).
enum WrittenFiles {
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

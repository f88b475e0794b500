import Feature
import GD2Error
import GlusterModel
import VolumeData

/// A dispersed file is in a brick's index while it is written, whether or not a brick lacks a part.
/// Counts leave such files out, but before a brick stops that is not good enough. glfsheal tells
/// them apart under the file's lock (GlusterFS ec-heal.c, `ec_get_heal_info`).
enum WrittenFiles {
    static func check(_ removal: BrickRemoval, _ core: any VolumeCore) async throws(GD2Error) {
        let volume = removal.volume
        guard case .disperse = volume.topology.layout else { return }
        let bricks = removal.sets.joined()
        let answers = await core.query(HealCalls.written, volume.id, on: Set(bricks.map(\.peer)))
        try core.requireAll(answers, or: "it is not known whether volume \(volume.name) is healed")
        for case .success(let counts) in answers.values
        where zip(volume.topology.bricks, counts).contains(where: {
            bricks.contains($0) && $1 > 0
        }) {
            throw GD2Error(
                .conflict,
                "files of volume \(volume.name) that were just written are not healed yet: try "
                    + "again later"
            )
        }
    }
}

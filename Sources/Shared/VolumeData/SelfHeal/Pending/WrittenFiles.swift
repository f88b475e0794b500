import Feature
import Formats
import GD2Error
import GlusterModel

/// A dispersed file is in a brick's index while it is written, whether or not a brick lacks a part.
/// Counts leave such files out, but before a brick stops that is not good enough. glfsheal tells
/// them apart under the file's lock (GlusterFS ec-heal.c, `ec_get_heal_info`).
enum WrittenFiles {
    /// How many entries need healing, in the order of all bricks; none if the node's bricks note
    /// nothing.
    static let question = NodeQuery<VolumeID, [Int]>("self-heal.written")

    static let handler = NodeHandler(question) { id, node throws(GD2Error) in
        let volume = try await node.knownVolume(id)
        let noted = await HealQuestion.each(of: volume, node.peer) { brick, _ in
            HealIndex(brick.path).count()
        }
        guard noted.count == volume.bricks(of: node.peer).count else {
            throw GD2Error(.unavailable, "cannot read the heal index of a brick")
        }
        guard noted.values.contains(where: { $0 > 0 }) else { return [] }
        let run = try await node.runClient(
            "glfsheal", ["\(volume.head.volfileName)", "info-summary"], of: volume)
        guard let run, run.status == 0 else {
            throw GD2Error(.unavailable, run?.transcript ?? "glfsheal takes too long")
        }
        let counts = counts(in: run.output)
        guard counts.count == volume.topology.bricks.count else {
            throw GD2Error(.unavailable, "glfsheal did not report on every brick")
        }
        return counts
    }

    /// glfsheal prints "-" for a brick that it cannot reach, which counts as one entry.
    static func counts(in summary: String) -> [Int] {
        let label = "Total Number of entries: "
        return summary.nonEmptyLines.filter { $0.hasPrefix(label) }.map {
            Int($0.dropFirst(label.count)) ?? 1
        }
    }

    static func check(_ removal: BrickRemoval, _ core: any VolumeCore) async throws(GD2Error) {
        let volume = removal.volume
        guard case .disperse = volume.topology.layout else { return }
        let bricks = removal.sets.joined()
        let answers = await core.query(question, volume.id, on: Set(bricks.map(\.peer)))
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

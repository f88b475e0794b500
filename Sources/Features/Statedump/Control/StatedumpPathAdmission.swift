import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Rejects a statedump path that is not a directory, because bricks would silently write no dumps
/// (glusterd-volume-set.c, `validate_statedump_path`).
struct StatedumpPathAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        let key = StatedumpCalls.pathOption
        guard case .options(let volume, let after) = change, let path = after[key],
            path != volume.options[key]
        else { return [] }
        let answers = await core.query(
            StatedumpCalls.isDirectory, path, on: Set(volume.topology.bricks.map(\.peer)))
        var (missing, notes) = ([String](), [String]())
        for (peer, answer) in answers {
            switch answer {
            case .success(let isDirectory): if !isDirectory { missing.append(core.peerName(peer)) }
            // A node that is down must not block debugging. A statedump checks the path again.
            case .failure(let error):
                notes.append("cannot check \(path) on \(core.peerName(peer)): \(error.message)")
            }
        }
        guard !missing.isEmpty else { return notes.sorted() }
        let nodes = missing.sorted().joined(separator: ", ")
        throw GD2Error(
            .invalid,
            "cannot set \(key) on volume \(volume.name): \(path) is not a directory on \(nodes); "
                + "create it first")
    }
}

import Feature
import GD2Error
import GlusterModel
import VolumeOptions

/// Rejects a new user xlator unless every node with bricks of the volume has its library.
struct UserXlatorCheck: Sendable {
    let nodes: NodeBricks

    func requireInstalled(_ options: [String: String], of volume: Volume) async throws {
        let peers = Set(volume.topology.bricks.map(\.peer))
        for xlator in UserXlator.all(in: options) where volume.options[xlator.key] == nil {
            var missing: [String] = []
            for (peer, answer) in await nodes.query(VolfileCalls.hasXlator, xlator.type, on: peers)
            {
                let node = nodes.name(of: peer)
                switch answer {
                case .success(let isInstalled): if !isInstalled { missing.append(node) }
                case .failure(let error):
                    throw GD2Error(
                        error.code, "cannot check \(xlator.type).so on \(node): \(error.message)")
                }
            }
            guard missing.isEmpty else {
                let names = missing.sorted().joined(separator: ", ")
                throw GD2Error(
                    .invalid,
                    "cannot set \(xlator.key): \(xlator.type).so is missing on \(names); install "
                        + "it in the directory that glusterfsd --print-xlatordir prints")
            }
        }
    }
}

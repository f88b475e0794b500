import Feature
import GD2Error
import GlusterModel
import VolumeData

/// The state of a volume's root directory on each brick, read directly from the disks.
struct RootSurvey {
    /// The readable roots, by brick index.
    var roots: [Int: BrickRoot] = [:]
    /// The nodes whose version of gd2 does not support the query.
    var olderNodes: Set<PeerID> = []

    init(of volume: Volume, _ core: any VolumeCore) async {
        let bricks = volume.topology.bricks
        let request = RootCalls.Bricks(volume: volume.id, ids: Set(bricks.map(\.id)))
        let answers = await core.query(RootCalls.survey, request, on: Set(bricks.map(\.peer)))
        for (peer, result) in answers {
            switch result {
            case .success(let part): roots.merge(part) { $1 }
            case .failure(let error): if error.code == .conflict { olderNodes.insert(peer) }
            }
        }
    }

    /// An AFR merge requires all replicas and writes to all of them, so one readable replica is
    /// enough to detect an invalid timestamp (``RootTime``).
    var hasInvalidTime: Bool { roots.values.contains(where: \.hasInvalidTime) }
}

import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// The brick copies of a snapshot that are missing or cannot be checked.
struct MissingCopies {
    var warning: String
    /// True if too few copies remain, even if the unreachable ones come back.
    var isLost: Bool
    /// The bricks whose copies are known to be missing.
    var gone: [Brick]
    /// A node whose copies could not be checked.
    var failure: (node: String, cause: String)?

    /// Returns the incomplete snapshots by name. Sends one request to each node, except for those
    /// in `down`, whose copies count as present.
    static func find(
        in snapshots: [String: Snapshot], skipping down: Set<PeerID> = [], _ core: any VolumeCore
    ) async throws(GD2Error) -> [String: MissingCopies] {
        let members = try await core.allPeers()
        var paths: [PeerID: [String]] = [:]
        for snapshot in snapshots.values {
            for brick in snapshot.topology.bricks where members.contains(brick.peer) {
                paths[brick.peer, default: []].append(path(of: brick, snapshot))
            }
        }
        let answers = await Array(paths.filter { !down.contains($0.key) }).gather { peer, paths in
            await core.query(SnapshotCalls.missing, paths, on: [peer]).map { ($0.key, $0.value) }
        }
        var byPeer = Dictionary(answers) { $1 }
        for peer in down { byPeer[peer] = .success([]) }
        return snapshots.compactMapValues { MissingCopies(of: $0, byPeer, core) }
    }

    private init?(
        of snapshot: Snapshot, _ answers: [PeerID: Result<Set<String>, GD2Error>],
        _ core: any VolumeCore
    ) {
        var (gone, unknown) = ([Brick](), [String]())
        var failed: (node: String, cause: String)?
        for brick in snapshot.topology.bricks {
            switch answers[brick.peer] {
            case nil: gone.append(brick)
            case .success(let paths):
                if paths.contains(Self.path(of: brick, snapshot)) { gone.append(brick) }
            // Older versions do not support the query.
            case .failure(let error) where error.code == .conflict: break
            case .failure(let error):
                failed = (node: core.peerName(brick.peer), cause: error.message)
                unknown.append(
                    "cannot check the snapshot data of brick \(core.name(of: brick)) "
                        + "(\(error.message))")
            }
        }
        let causes =
            gone.map { "the snapshot data of brick \(core.name(of: $0)) is missing" } + unknown
        guard let first = causes.first else { return nil }
        self.gone = gone
        failure = failed
        isLost = snapshot.blockers { gone.contains($0) } != nil
        let more = causes.count > 1 ? " (and \(causes.count - 1) more)" : ""
        warning = first + more + (isLost ? "; too few bricks remain to read the snapshot" : "")
    }

    private static func path(of brick: Brick, _ snapshot: Snapshot) -> String {
        brick.copyName(of: snapshot.id, on: snapshot.disks?[brick.index])
    }
}

import Disks
import Feature
import GD2Error
import GlusterModel

/// The copies of a snapshot that are gone or cannot be checked.
struct MissingCopies {
    /// Returns the copies (``Brick/copyName(of:on:)``) that do not exist.
    static let question = NodeQuery<[String], Set<String>>("\(Snapshot.feature).missing")

    static let handler = NodeHandler(question) { paths, node throws(GD2Error) in
        var devices = Set(paths.filter { $0.hasPrefix("/dev/") })
        // An inactive volume has no device file.
        for name in Set(devices.compactMap { $0.split(separator: "/").dropFirst().first }) {
            let group = VolumeGroup(String(name), on: node)
            devices.subtract(try await group.volumes().keys.map(group.device))
        }
        let directories = try await onDisk { () throws(GD2Error) -> [String] in
            var gone: [String] = []
            for path in paths where path.hasPrefix("/") && !path.hasPrefix("/dev/") {
                if try !pathExists(path) { gone.append(path) }
            }
            return gone
        }
        let datasets = Set(paths.filter { DatasetCopy.parts(of: $0) != nil })
            .subtracting(try await DatasetCopy.existing(paths, node))
        return devices.union(directories).union(datasets)
    }

    var warning: String
    /// True if too few copies remain, even if the unreachable ones come back.
    var isLost: Bool

    /// Returns the incomplete snapshots by name. Sends one request to each node.
    static func find(in snapshots: [String: Snapshot], _ core: any VolumeCore)
        async throws(GD2Error) -> [String: MissingCopies]
    {
        let members = try await core.allPeers()
        var paths: [PeerID: [String]] = [:]
        for snapshot in snapshots.values {
            for brick in snapshot.topology.bricks where members.contains(brick.peer) {
                paths[brick.peer, default: []].append(path(of: brick, snapshot))
            }
        }
        let answers = await Array(paths).gather { peer, paths in
            await core.query(question, paths, on: [peer]).map { ($0.key, $0.value) }
        }
        let byPeer = Dictionary(answers) { $1 }
        return snapshots.compactMapValues { MissingCopies(of: $0, byPeer, core) }
    }

    private init?(
        of snapshot: Snapshot, _ answers: [PeerID: Result<Set<String>, GD2Error>],
        _ core: any VolumeCore
    ) {
        var (gone, unknown) = ([Brick](), [String]())
        for brick in snapshot.topology.bricks {
            switch answers[brick.peer] {
            case nil: gone.append(brick)
            case .success(let paths):
                if paths.contains(Self.path(of: brick, snapshot)) { gone.append(brick) }
            // Older versions do not support the query.
            case .failure(let error) where error.code == .conflict: break
            case .failure(let error):
                unknown.append(
                    "cannot check the copy of \(core.place(of: brick)) (\(error.message))")
            }
        }
        let causes = gone.map { "the copy of \(core.place(of: $0)) is gone" } + unknown
        guard let first = causes.first else { return nil }
        isLost = snapshot.blockers { gone.contains($0) } != nil
        let more = causes.count > 1 ? " (and \(causes.count - 1) more)" : ""
        warning = first + more + (isLost ? "; too few copies remain to read the snapshot" : "")
    }

    private static func path(of brick: Brick, _ snapshot: Snapshot) -> String {
        brick.copyName(of: snapshot.id, on: snapshot.disks?[brick.index])
    }
}

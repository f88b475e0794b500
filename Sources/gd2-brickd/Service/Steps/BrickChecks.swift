import GD2Error
import GlusterModel
import HostSystem
import StoreAPI
import StoreMirror
import Transaction

/// Checks whether directories on this node can become bricks, given its existing bricks.
struct BrickChecks: Sendable {
    /// The newest view of the store.
    let cluster: ClusterReader

    /// Returns the directories of a step if all of them can become bricks. Creates missing ones if
    /// the flags allow it.
    func check(_ arguments: BrickArguments) throws(GD2Error) -> [BrickDirectory] {
        let directories = arguments.directories
        let (others, own) = try bricks(beside: arguments.volume, near: directories)
        let siblings = own + directories.map(\.path)
        for directory in directories {
            try checkMark(directory)
            try directory.check(
                arguments.flags, volume: arguments.volume, others: others,
                siblings: siblings.filter { $0 != directory.path })
        }
        return directories
    }

    /// Throws for the first of `paths` that cannot become a brick of `volume`. Changes nothing.
    func examine(
        _ paths: [BrickPath], _ flags: BrickFlags, of volume: VolumeID
    ) throws(GD2Error) {
        let (others, own) = try bricks(beside: volume, near: paths.map { BrickDirectory(path: $0) })
        for path in paths {
            try checkMark(BrickDirectory(path: path))
            try BrickDirectory(path: path).examine(
                flags, volume: volume, others: others,
                siblings: (own + paths).filter { $0 != path })
        }
    }

    /// This node's bricks of this volume and, if they may overlap `directories`, of other volumes.
    private func bricks(
        beside volume: VolumeID, near directories: [BrickDirectory]
    ) throws(GD2Error) -> (others: [BrickPath], own: [BrickPath]) {
        let state = cluster.current
        guard let peer = state.identity?.peer else {
            throw GD2Error(
                .unavailable, "this node has not loaded the cluster's configuration yet; try again")
        }
        let isNear = directories.contains { $0.needsOthers { state.mayOverlapBrick($0, on: peer) } }
        let others = isNear ? state.volumes.values.filter { $0.id != volume } : []
        return (
            others.flatMap { $0.allBricks(of: peer).map(\.path) },
            state.volumes[volume]?.allBricks(of: peer).map(\.path) ?? []
        )
    }

    /// If a volume's records are unreadable, only the volume ID xattr identifies its bricks.
    private func checkMark(_ directory: BrickDirectory) throws(GD2Error) {
        guard let volume = cluster.current.unreadableVolumes.first(where: directory.isMarked)
        else { return }
        throw directory.refusal(
            .conflict,
            "\(directory.text) belongs to volume \(volume), "
                + "whose configuration in the store (etcd) is unreadable; run glustercli doctor"
        )
    }
}

extension BrickArguments {
    var directories: [BrickDirectory] { bricks.map { BrickDirectory(path: $0.path) } }

    /// Reverts ``BrickChecks/check(_:)`` and removes this volume's xattrs, but not another
    /// volume's.
    func undoMarks() {
        for directory in directories { directory.undoMark(volume) }
        // If the parent directory is also gone, the disk is missing and there is nothing to remove.
        for directory in directories { attempt("sync", directory.text) { try directory.sync() } }
    }
}

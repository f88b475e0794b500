import Disks
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import RESTAPI
import SnapshotsAPI

/// What a node knows of one copy of a snapshot.
struct CopyStatus: Sendable, Codable {
    struct Question: Sendable, Codable {
        var snapshot: Snapshot
        var serving: VolumeID?
    }

    var isThere: Bool
    var pid: Int32?
    var disk: SnapDisk?

    /// By the index of the brick.
    static let ask = NodeQuery<Question, [Int: CopyStatus]>("\(Snapshot.feature).status")

    static let handler = NodeHandler(ask) { question, node throws(GD2Error) in
        let snapshot = question.snapshot
        let bricks = snapshot.volume.bricks(of: node.peer)
        var (disks, served, processes) = ([LogicalVolume](), [Brick](), [NodeProcess]())
        for group in Set(
            bricks.compactMap { snapshot.disks?[$0.index] }.filter { !$0.isZFS }.map(\.group))
        {
            disks += try await VolumeGroup(group, on: node).volumes().values
        }
        if let id = question.serving, let volume = await node.volume(id) {
            (served, processes) = await (volume.bricks(of: node.peer), node.processes(of: volume))
        }
        let name = { (brick: Brick) in
            brick.copyName(of: snapshot.id, on: snapshot.disks?[brick.index])
        }
        let datasets = try await DatasetCopy.existing(bricks.map(name), node)
        return bricks.reduce(into: [:]) { all, brick in
            let path = name(brick)
            let copy = disks.first { "/dev/\($0.group)/\($0.name)" == path }
            let clone = served.first { $0.index == brick.index }?.path
            let active = disks.first { $0.name == clone.flatMap(CloneDisk.init(of:))?.volume }
            all[brick.index] = CopyStatus(
                isThere: copy != nil || datasets.contains(path)
                    || logged("access", path, access(path, F_OK)) == 0,
                pid: processes.first { $0.role == clone.map(NodeProcess.Role.brick) }?.pid,
                disk: copy.map {
                    SnapDisk(
                        group: $0.group, pool: $0.pool ?? "", size: "\($0.bytes)",
                        dataPercent: active?.usedPercent)
                })
        }
    }
}

extension SnapshotChange {
    func status() async throws(GD2Error) -> SnapStatus {
        let info = try await SnapshotList(core: core).info(snapshot, name)
        let bricks = snapshot.topology.bricks
        let answers = try await core.query(
            CopyStatus.ask, .init(snapshot: snapshot, serving: serving()?.id),
            on: Set(bricks.map(\.peer)))
        var status = SnapStatus(volume: info.volume, name: "\(name)", id: "\(snapshot.id)")
        status.bricks = zip(bricks, info.info.subvols.flatMap(\.bricks)).map { brick, info in
            let copy = try? answers[brick.peer]?.get()[brick.index]
            var shown = BrickStatus(
                info: info, online: copy?.pid != nil, pid: Int(copy?.pid ?? 0), port: 0)
            if copy?.isThere == false { shown.message = "the copy is gone" }
            if case .failure(let error) = answers[brick.peer] {
                (shown.online, shown.message) = (nil, error.message)
            }
            return SnapBrickStatus(brick: shown, disk: copy?.disk)
        }
        return status
    }
}

import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

extension SnapshotChange {
    func status() async throws(GD2Error) -> SnapStatus {
        let info = try await SnapshotCatalog(core: core).info(snapshot, name)
        let bricks = snapshot.topology.bricks
        let answers = try await core.query(
            SnapshotCalls.status, .init(snapshot: snapshot, serving: serving()?.id),
            on: Set(bricks.map(\.peer)))
        var status = SnapStatus(volume: info.volume, name: "\(name)", id: "\(snapshot.id)")
        status.bricks = zip(bricks, info.info.subvols.flatMap(\.bricks)).map { brick, info in
            let copy = try? answers[brick.peer]?.get()[brick.index]
            var shown = BrickStatus(
                info: info, online: copy?.pid != nil, pid: Int(copy?.pid ?? 0), port: 0)
            if copy?.isThere == false { shown.message = "this brick's snapshot data is missing" }
            if case .failure(let error) = answers[brick.peer] {
                (shown.online, shown.message) = (nil, error.message)
            }
            return SnapBrickStatus(brick: shown, disk: copy?.disk)
        }
        return status
    }
}

import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

enum LogRotateRoute {
    static let route = API.volumeLogRotate.change(
        plan: { body, call, core in
            let volume = try await core.startedVolume(call.volume)
            let changes = try selectedBricks(body, of: volume).map { brick in
                PendingChange(
                    .create, "volume/\(volume.name)",
                    "the log of brick \(core.peerName(brick.peer)):\(brick.path) would be rotated")
            }
            return DryRunInfo(changes: changes)
        },
        answer: { body, call, core in
            let volume = try await core.startedVolume(call.volume)
            let bricks = try selectedBricks(body, of: volume)
            let request = LogRotation(
                volume: volume.id, brick: body.brickID == nil ? nil : bricks.first?.path,
                unixSeconds: Int(Date().timeIntervalSince1970))
            let answers = await core.perform(
                LogRotation.action, request, on: Set(bricks.map(\.peer)))
            return bricks.map { info($0, on: core.peerName($0.peer), answers[$0.peer]) }
        })

    private static func selectedBricks(
        _ body: LogRotateReq, of volume: Volume
    ) throws -> [Brick] {
        guard let id = body.brickID else { return volume.topology.bricks }
        guard let brick = volume.topology.bricks.first(where: { "\($0.id)" == id }) else {
            throw GD2Error(.notFound, "volume \(volume.name) has no brick with ID \(id)")
        }
        return [brick]
    }

    private static func info(
        _ brick: Brick, on node: String, _ answer: Result<[String: LogRotation.Outcome], GD2Error>?
    ) -> RotatedLogInfo {
        let name = "\(node):\(brick.path)"
        let outcome: LogRotation.Outcome =
            switch answer {
            case .success(let outcomes)?:
                outcomes["\(brick.path)"] ?? .failed(cause: "the brick is not running")
            case .failure(let error)?: .failed(cause: error.message)
            case nil: .failed(cause: "its node did not respond")
            }
        switch outcome {
        case .renamed(let path): return RotatedLogInfo(brick: name, path: path)
        case .failed(let cause):
            return RotatedLogInfo(
                brick: name, message: "cannot rotate the log of \(name): \(cause)")
        }
    }
}

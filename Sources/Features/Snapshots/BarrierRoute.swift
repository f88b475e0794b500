import Feature
import GD2Error
import GlusterModel
import RESTAPI

/// The ``Barrier`` by hand, for snapshots that other tools take.
enum BarrierRoute {
    struct Wish: Sendable, Codable {
        var volume: VolumeID
        var isUp: Bool
    }

    private static let question = NodeAction<Wish, Bool>("snapshots.barrier")

    static let handler = NodeHandler(question) { wish, node throws(GD2Error) in
        let volume = try await node.knownVolume(wish.volume)
        let online = await node.onlineBricks(of: volume)
        var failures: [String] = []
        for brick in volume.bricks(of: node.peer) where online.contains(brick.index) {
            do throws(GD2Error) {
                if wish.isUp {
                    try await Barrier.raise(brick, of: volume, node)
                } else {
                    try await Barrier.set(false, brick, of: volume, node)
                }
            } catch {
                let why =
                    error.code == .conflict && !wish.isUp
                    ? "it was not up, or has timed out" : error.message
                failures.append("\(brick.path): \(why)")
            }
        }
        guard failures.isEmpty else { throw GD2Error(.conflict, failures.joined(separator: ", ")) }
        return true
    }

    static let routes = [true, false].map { isUp in
        FeatureRoute.post(
            isUp ? "BarrierEnable" : "BarrierDisable",
            "/v1/volumes/{volume}/barrier/\(isUp ? "enable" : "disable")",
            plan: { call, core in
                let name = try await core.startedVolume(call.volume).name
                return DryRunInfo(changes: [
                    PendingChange(
                        isUp ? .start : .stop, "volume/\(name)",
                        "the barrier of volume \(name) would be \(isUp ? "raised" : "lifted")")
                ])
            }, { call, core in try await set(isUp, of: core.startedVolume(call.volume), core) })
    }

    private static func set(_ isUp: Bool, of volume: Volume, _ core: any VolumeCore) async throws {
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await core.perform(question, Wish(volume: volume.id, isUp: isUp), on: peers)
        do {
            try core.requireAll(
                answers,
                or:
                    "the barrier of volume \(volume.name) "
                    + "\(isUp ? "was not raised" : "did not hold everywhere")"
            )
        } catch {
            if isUp {
                _ = await core.perform(question, Wish(volume: volume.id, isUp: false), on: peers)
            }
            throw GD2Error(.conflict, error.message)
        }
    }
}

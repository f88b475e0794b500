import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

enum BrickDetailRoutes {
    static let details = API.brickDetails.read { call, core in
        let volume = try await core.startedVolume(call.volume)
        let word = call.parameters["part"] ?? ""
        guard let part = BrickDetailPart(rawValue: word.lowercased()) else {
            let known = BrickDetailPart.allCases.map(\.rawValue).joined(separator: ", ")
            throw GD2Error(
                .invalid, "unknown type of brick information \"\(word)\"; valid values: \(known)")
        }
        if let kind = call.query["daemon"] {
            return await daemonDetails(kind, part, of: volume, core)
        }
        let answers = await core.query(
            BrickDetailCalls.details, BrickDetailCalls.Request(volume: volume.id, part: part),
            on: Set(volume.topology.bricks.map(\.peer)))
        return volume.topology.bricks.map { brick in
            var detail = BrickDetail(name: "")
            switch answers[brick.peer] {
            case .success(let found):
                if let answer = found[brick.index] {
                    detail = answer
                } else {
                    detail.message =
                        "the node has not loaded this brick's configuration yet; try again"
                }
            case .failure(let error): detail.message = error.message
            case nil: detail.message = "the node is unreachable"
            }
            detail.name = core.place(of: brick)
            return detail
        }
    }

    private static func daemonDetails(
        _ kind: String, _ part: BrickDetailPart, of volume: Volume, _ core: any VolumeCore
    ) async -> [BrickDetail] {
        let request = BrickDetailCalls.DaemonRequest(volume: volume.id, kind: kind, part: part)
        let answers = await core.query(
            BrickDetailCalls.daemon, request, on: Set(volume.topology.bricks.map(\.peer)))
        let details = answers.map { peer, answer -> BrickDetail in
            var detail = BrickDetail(name: "")
            switch answer {
            case .success(let found): detail = found
            case .failure(let error): detail.message = error.message
            }
            detail.name = "\(peer)"
            return detail
        }
        return details.sorted { $0.name < $1.name }
    }

    static let daemons = API.volumeDaemons.read { call, core in
        let volume = try await core.volume(call.volume)
        let answers = await core.query(
            BrickDetailCalls.daemons, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        return answers.flatMap { peer, answer in
            let (id, node) = ("\(peer)", core.peerName(peer))
            do throws(GD2Error) {
                return try answer.get().map { kind, pid in
                    DaemonInfo(peerID: id, node: node, kind: kind, pid: Int(pid))
                }
            } catch {
                return [
                    DaemonInfo(peerID: id, node: node, kind: nil, pid: nil, message: error.message)
                ]
            }
        }.sorted { ($0.kind ?? "", $0.node) < ($1.kind ?? "", $1.node) }
    }
}

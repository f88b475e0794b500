import BrickDetailsAPI
import Feature
import GD2Error
import GlusterModel

/// Which daemons of a volume run on a node, with their pids.
enum DaemonQuestion {
    static let ask = NodeQuery<VolumeID, [String: Int32]>("brick-details.daemons")

    static let handler = NodeHandler(ask) { id, node throws(GD2Error) in
        let volume = try await node.knownVolume(id)
        return await node.processes(of: volume).reduce(into: [:]) { daemons, process in
            if case .daemon(let kind) = process.role { daemons[kind] = process.pid }
        }
    }
}

enum DaemonRoute {
    static let route = FeatureRoute.get("VolumeDaemons", "/v1/volumes/{volume}/daemons") {
        call, core in
        let volume = try await core.volume(call.volume)
        let answers = await core.query(
            DaemonQuestion.ask, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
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

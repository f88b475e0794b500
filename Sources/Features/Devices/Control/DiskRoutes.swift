import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

enum DiskRoutes {
    static let scan = API.diskScan.read { call, core in
        try await disks(of: call.query["peer"], core)
    }

    /// Without a name, lists the disks of all nodes that can have bricks.
    static func disks(of name: String?, _ core: any VolumeCore) async throws(GD2Error)
        -> [NodeDisks]
    {
        var peers: [Peer] = try await core.peers().values.filter { !$0.isWitness }
        if let name { peers = [try await core.peer(name)] }
        let devices = Dictionary(grouping: try await Device.table.all(core).values, by: \.peer)
        let found = await peers.gather { (peer: Peer) -> [NodeDisks] in
            var node = NodeDisks(peerID: "\(peer.id)", peerName: peer.name)
            do throws(GD2Error) {
                node.disks = try await core.send(
                    DeviceCalls.scan, devices[peer.id] ?? [], to: peer.id,
                    or: "cannot list the disks of \(peer.name)")
            } catch { node.problem = error.message }
            return [node]
        }
        return found.sorted { $0.peerName < $1.peerName }
    }
}

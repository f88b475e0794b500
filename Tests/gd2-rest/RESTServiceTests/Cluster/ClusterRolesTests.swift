import Feature
import GlusterModel
import Placement
import StoreAPI
import StoreMirror
import Testing
import Transaction

@testable import RESTControl

@Suite struct ClusterRolesTests {
    @Test func onlyAnOnlineBrickOnALiveNodeGetsARole() throws {
        let peers = (0..<5).map { PeerID(high: 0, low: UInt64($0)) }
        let identity = StoreIdentity(
            cluster: ClusterID(high: 0, low: 1), peer: peers[0], epoch: Epoch(1))
        let bricks = try peers.enumerated().map { index, peer in
            try Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: peer,
                path: BrickPath(validating: "/b"), index: index)
        }
        let head = try VolumeHead(
            id: VolumeID(high: 0, low: 1), name: VolumeName(validating: "v"), state: .started,
            generation: 1, bricksCount: 5, digest: "")
        var (state, view) = (ClusterState(), MirrorView(identity: identity))
        state.identity = identity
        state.volumes[head.id] = Volume(
            head: head, topology: Topology(layout: .distribute, bricks: bricks), options: [:])
        var reports: [PeerID: VolumeReport] = [:]
        for (index, id) in peers.enumerated() {
            var peer = Peer(id: id, name: "h\(index)", addresses: [], clientAddresses: [])
            (peer.isInMaintenance, peer.avoidsRoles) = (index == 2, index == 3)
            state.peers[id] = peer
            reports[id] = VolumeReport(
                volume: head.id, bootID: "", incarnation: IncarnationID(high: 0, low: 1),
                headRevision: 1, converged: true,
                bricks: [
                    BrickReport(index: index, path: "/b", phase: index == 1 ? .failed : .online)
                ])
            let key = identity.keys.alive(id)
            if index > 0 {
                view.values[key] = KeyValue(key: key, value: [], createRevision: 1, modRevision: 1)
            }
        }
        state.reports[head.id] = reports
        let demand = RoleDemand("test", of: head.id, subject: "", tenure: .standing, bricks: bricks)
        let roles = ClusterRoles([
            ControlPart(
                Feature(name: "test"), dependents: nil, credentials: nil, roles: { _ in [demand] })
        ])
        #expect(roles.plan(state, view).map(\.order) == [[bricks[4]]])
        #expect(roles.workers(3, among: Set(peers), state, view) == [peers[1], peers[4]])

        var job = JobRecord(
            id: JobID(high: 0, low: 1), operation: "rebalance", object: "volume/v", by: "",
            startedMs: 0)
        (job.peer, job.task) = (peers[3], .init(volume: head.id))
        let jobs = [job, job.ended(.done, atMs: 1)]
        let leads = ClusterRoles([]) { _ in jobs }
        #expect(leads.plan(state, view).map(\.demand.kind) == ["rebalance"])
        #expect(leads.plan(state, view).map(\.owner) == [bricks[4]])
        state.peers[peers[3]]?.avoidsRoles = false
        #expect(leads.plan(state, view).map(\.reason) == [.kept])
    }
}

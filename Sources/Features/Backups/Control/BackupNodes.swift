import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Chooses the nodes that work with a target.
struct BackupNodes {
    /// How many nodes are tried, in the planner's order.
    private static let tries = 5

    let target: BackupTarget
    let core: any VolumeCore

    /// Prefers a node with a brick of the volume.
    func choose(near volume: Volume? = nil, isForStore: Bool = false) async throws(GD2Error)
        -> PeerID
    {
        let peers = try await core.peers().values.filter { peer in
            !peer.isWitness && (target.nodes.isEmpty || target.nodes.contains(peer.id))
        }
        let all = Set(peers.map(\.id))
        guard !target.hasNoNode(among: all) else {
            throw GD2Error(
                .conflict,
                "all nodes that used target \(target.name) were removed; make \(target.url) "
                    + "available on another node, then run \(target.moveCommand)")
        }
        let node = try await first(of: all, preferring: volume?.topology.bricks.map(\.peer) ?? [])
        guard isForStore else { return node }
        let names = try await call(BackupSpec(.voters, target), on: node).voters ?? []
        let voters = Set(peers.filter { names.contains($0.name) }.map(\.id))
        guard !voters.isEmpty else {
            throw GD2Error(
                .conflict,
                "only an etcd voter can back up or restore the store, but none of the nodes that "
                    + "may use target \(target.name) is a voter. Find a voter with glustercli "
                    + "cluster members, and include it in glustercli backup target set "
                    + "\(target.name) --nodes NODES"
            )
        }
        return try await first(of: voters, preferring: [])
    }

    /// Runs a short operation, and throws its failure.
    func call(_ spec: BackupSpec, on node: PeerID) async throws(GD2Error) -> BackupReport {
        let name = core.peerName(node)
        switch await core.perform(BackupCalls.call, spec, on: [node])[node] {
        case .success(let report) where report.state == .done: return report
        case .success(let report):
            let cause = report.state == .failed ? report.text : "the backup worker was killed"
            throw GD2Error(
                .conflict, "on \(name), \(cause)" + (report.next.map { "; " + $0 } ?? ""))
        case .failure(let error): throw GD2Error(error.code, "on \(name), \(error.message)")
        case nil: throw GD2Error(.unavailable, "\(name) is unreachable")
        }
    }

    /// Returns the backups with that host or of that volume, or all of them, oldest first.
    func list(host: String?, of volume: Volume?) async throws(GD2Error) -> [BackupReport.Entry] {
        var spec = BackupSpec(.list, target)
        (spec.host, spec.origin) = (host, volume?.id.description)
        do { return try await call(spec, on: choose()).backups ?? [] } catch {
            throw GD2Error(error.code, "cannot read target \(target.name): \(error.message)")
        }
    }

    private func first(of peers: Set<PeerID>, preferring near: [PeerID]) async throws(GD2Error)
        -> PeerID
    {
        let order =
            try await core.workers(Self.tries, among: peers.intersection(near))
            + core.workers(Self.tries, among: peers.subtracting(near))
        var errors: [GD2Error] = []
        for node in order {
            guard
                case .failure(let error) = await core.query(BackupCalls.check, true, on: [node])[
                    node]
            else { return node }
            errors.append(GD2Error(error.code, "on \(core.peerName(node)), \(error.message)"))
        }
        let names = target.nodes.map(core.peerName).joined(separator: ", ")
        throw errors.first
            ?? GD2Error(
                .unavailable,
                "all nodes that use target \(target.name)\(names.isEmpty ? "" : " (\(names))") are "
                    + "unreachable or in maintenance")
    }
}

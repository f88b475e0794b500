import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

extension AuthorizedKey {
    /// The keys on this node, once for each ID. Keys are always added to all nodes.
    static func all(_ core: any VolumeCore) async throws(GD2Error) -> [AuthorizedKey] {
        // An older gd2-brickd does not support the query.
        do throws(GD2Error) { try await core.require(.dependents) } catch {
            if error.code == .conflict { return [] }
            throw error
        }
        let own = try await core.peer("localhost").id
        guard let answer = await core.query(list, true, on: [own])[own] else { return [] }
        var seen: Set<String> = []
        return try answer.get().filter { seen.insert($0.id).inserted }
    }

    /// Changes this node last, so that the key stays listed until no node accepts it. A forced
    /// change skips the other nodes that fail.
    static func remove(
        _ change: CredentialChange, loss: String, for call: RouteCall?, _ core: any VolumeCore
    ) async throws(GD2Error) -> DryRunInfo {
        let credential = change.credential
        var notes = ["SSH connections that are already open are not closed"]
        if call != nil, let id = credential.subject {
            let own = try await core.peer("localhost").id
            let others = try await core.peers().values.filter { !$0.isWitness && $0.id != own }
            let stages: [Set<PeerID>] = [Set(others.map(\.id)), [own]]
            for peers in stages {
                let answers = await core.perform(revoke, id, on: peers)
                do throws(GD2Error) {
                    try core.requireAll(answers, or: "cannot revoke \(credential) on all nodes")
                } catch {
                    guard change.force, peers != [own] else { throw error }
                    notes.append(
                        "\(error.message). On each such node that stays in the cluster, run "
                            + "glustercli credential revoke \(credential) --force")
                }
            }
        }
        return DryRunInfo(changes: [.loss(of: "credential/\(credential)", loss)], notes: notes)
    }
}

import Formats
import GlusterModel
import StoreAPI

/// Whether the voters can elect a leader, according to the latest probes.
struct Quorum: Sendable {
    let state: StoreState
    let peers: PeerDirectory
    let liveness: Liveness
    /// Set if most voters have new addresses. Their etcd may respond, but cannot elect a leader.
    var hasMoved = false

    /// Why the store is not accepting changes, including the voter counts.
    var text: String {
        guard !state.isExternal else {
            let names = peers.otherVoters.map(peers.name)
            return
                "cannot connect to the external etcd through any of these nodes: "
                + "\(names.sorted().joined(separator: ", ")) "
                + "(only nodes with the etcd-endpoints setting connect to etcd directly)"
        }
        let isMember = peers.isMember(peers.own)
        guard voters.count > 1 || !isMember else {
            return "etcd is not responding; see systemctl status gd2-etcd"
        }
        let needed = voters.count / 2 + 1
        let names = unreachable.map(peers.name).sorted()
        let up = voters.count - names.count
        let who = names.isEmpty ? "" : "; unreachable: \(names.joined(separator: ", "))"
        // gd2-rest reports a lost quorum in the same words, and either program may notice it first.
        let arithmetic =
            "\(up) of \(voters.count.counted("etcd voter")) \(up == 1 ? "is" : "are") reachable "
            + "(quorum is \(needed)\(who))"
        return up < needed
            ? "the store has no quorum: \(arithmetic)"
            : "the store (etcd) is electing a leader, which takes a few seconds: \(arithmetic)"
    }

    /// Whether a majority of several voters is reachable. If so, a missing leader means that an
    /// election is in progress.
    var isElecting: Bool {
        let up = voters.count - unreachable.count
        return !state.isExternal && !hasMoved && voters.count > 1 && up >= voters.count / 2 + 1
    }

    private var voters: [PeerID] {
        peers.members.members.filter { !$0.isLearner }.map(\.peer)
    }

    private var unreachable: [PeerID] {
        voters.filter { voter in
            let seen = liveness.of(voter)
            return voter != peers.own && !(seen.isReachable && seen.memberRuns)
        }
    }
}

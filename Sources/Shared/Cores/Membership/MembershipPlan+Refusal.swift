public import GlusterModel

extension MembershipPlan {
    /// Returns why `peer` cannot be removed now, with the quorum arithmetic and a safe order of
    /// steps, or nil if it can. With `force`, only a removal that could never finish is refused: a
    /// healthy voter is then removed once the dead ones have returned or been replaced.
    public static func refusal(
        removing peer: PeerID, members: [Member], candidates: [Candidate], force: Bool
    ) -> String? {
        let roster = Roster(members, candidates, MembershipSettings())
        let name = roster.name(peer)
        if !roster.hasQuorum, !members.isEmpty {
            return
                "cannot remove \(name): the store has no quorum (\(roster.arithmetic)); "
                + "bring the unreachable etcd voters (\(roster.names(roster.dead))) back online; "
                + "if they are permanently lost, run glustercli cluster recover on a surviving node"
        }
        guard let member = roster.voters.first(where: { $0.peer == peer }) else { return nil }
        let others = roster.kept.filter { $0.peer != peer && $0.isUsable }
        let learners = roster.learners.filter { $0.peer != peer && $0.isUsable }
        let free = roster.free.filter { $0.peer != peer }
        if others.isEmpty, learners.isEmpty, free.isEmpty {
            return
                "cannot remove \(name): it is the last etcd voter "
                + "and no other node is available to take over (\(roster.arithmetic)); "
                + "start gd2-store and gd2-etcd on another node first"
        }
        let dead = roster.dead.filter { $0.peer != peer }
        guard !force, member.isUsable, !dead.isEmpty else { return nil }
        let left = Roster.arithmetic(roster.voters.count - 1, roster.healthy - 1)
        return
            "cannot remove \(name) while \(roster.names(dead)) \(dead.count == 1 ? "is" : "are") "
            + "unreachable: the store (etcd) would be left with \(left). "
            + "Bring \(roster.names(dead)) back online, or remove \(roster.names(dead)) first. "
            + "With --force, \(name) is removed as soon as the store can keep quorum without it"
    }
}

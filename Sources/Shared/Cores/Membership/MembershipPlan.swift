import GlusterModel

/// Plans the changes that keep etcd's membership in line with the cluster's nodes. Each step leaves
/// a quorum of healthy voters, and the state is reevaluated after each step.
///
/// - A step is taken only while a quorum is healthy, since etcd could not commit it otherwise.
/// - A voter is added only while all voters are healthy. With one of three dead, a fourth raises
///   the quorum to three, so the store would depend on the new member. The dead voter is removed
///   first, which never reduces fault tolerance: 3 voters, 2 healthy, quorum 2 becomes 2 voters, 2
///   healthy, quorum 2. (etcd's strict-reconfig-check also rejects the other order.)
/// - An even number of voters is only ever temporary. Growing from 1 to 3 passes through 2, where
///   any failure stops the store, so it starts only when the third node is reachable and is rolled
///   back if that node stays down. Shrinking from 3 to 1 also passes through 2, and starts only
///   while all voters are healthy.
/// - A healthy voter is replaced before it is removed, and a dead voter afterwards. A voter that
///   can never return is removed immediately.
public struct MembershipPlan {
    private let roster: Roster
    private var settings: MembershipSettings { roster.settings }

    private init(_ roster: Roster) { self.roster = roster }

    /// Returns the number of voters for `peers` nodes, not counting nodes that are leaving: 1 for 1
    /// or 2 nodes (the second is a learner), 3 for 3 or 4, and 3, 5 or 7 above that, per
    /// `settings`.
    public static func votersWanted(peers: Int, settings: MembershipSettings) -> Int {
        switch peers {
        case ...0: 0
        case 1...2: 1
        case 3...4: 3
        case 5...6: min(5, settings.votersMax)
        default: min(7, settings.votersMax)
        }
    }

    /// Returns the next step, or the reason why no step is possible.
    public static func next(
        members: [Member], candidates: [Candidate], settings: MembershipSettings
    ) -> MembershipStep {
        let plan = MembershipPlan(Roster(members, candidates, settings))
        let roster = plan.roster
        guard !members.isEmpty, !candidates.isEmpty else {
            return .wait("the etcd member list or the node list has not been loaded yet")
        }
        guard roster.hasQuorum else {
            return .wait(
                "the store has no quorum (\(roster.arithmetic)); "
                    + "bring the unreachable etcd voters (\(roster.names(roster.dead))) back online"
            )
        }
        guard roster.leader != nil else { return .wait("etcd currently has no leader") }
        if let member = members.first(where: \.isAbandoned) {
            return plan.remove(member, "the node has discarded its etcd data")
        }
        if !roster.dead.isEmpty { return plan.withDeadVoters() }
        if let step = plan.tidyLearners() { return step }
        return plan.fit()
    }

    // MARK: Dead voters

    /// Handles a minority of dead voters. No member is added in this state.
    private func withDeadVoters() -> MembershipStep {
        if let (member, why) = roster.going.first(where: { isDead($0.member) }) {
            return remove(member, why)
        }
        let dead = roster.dead
        // With too many voters, remove the dead one, so that quorum needs no more healthy voters.
        if roster.kept.count > roster.target, let member = dead.first {
            return remove(member, tooMany)
        }
        let step = replace(dead)
        // A learner that must leave is removed even while waiting for a voter.
        if case .wait = step, let (member, why) = roster.going.first(where: \.member.isLearner) {
            return remove(member, why)
        }
        return step
    }

    private func replace(_ dead: [Member]) -> MembershipStep {
        guard let member = dead.first, dead.count == 1, let peer = member.peer else {
            return wait(
                "\(roster.names(dead)) are unreachable; "
                    + "gd2 does not replace etcd voters while more than one is unreachable"
            )
        }
        let name = roster.name(member)
        if roster.candidates[peer]?.isInMaintenance == true {
            return wait("\(name) is in maintenance and will not be replaced as an etcd voter")
        }
        guard member.unhealthyFor >= settings.replaceAfter else {
            return wait(
                "\(name) has been unreachable for \(Roster.text(member.unhealthyFor)) "
                    + "and will be replaced as an etcd voter "
                    + "once it has been down for \(Roster.text(settings.replaceAfter))"
            )
        }
        let gone = "it has been unreachable for \(Roster.text(member.unhealthyFor))"
        let isReplaceable = !roster.free.isEmpty || roster.learners.contains(where: \.isUsable)
        if isReplaceable || roster.voters.count.isMultiple(of: 2) { return remove(member, gone) }
        return wait(
            "\(name) has been unreachable for \(Roster.text(member.unhealthyFor)), "
                + "and no other node is available to replace it as an etcd voter"
        )
    }

    private func isDead(_ member: Member) -> Bool { !member.isLearner && !member.isUsable }

    // MARK: Learners

    /// Returns a step that removes an unneeded learner, or nil if there is none.
    private func tidyLearners() -> MembershipStep? {
        if let (member, why) = roster.going.first(where: \.member.isLearner) {
            return remove(member, why)
        }
        guard let learner = roster.learners.first else { return nil }
        if roster.learners.count > 1, let other = roster.learners.last {
            return remove(other, "the store already has a non-voting etcd member")
        }
        let isStandby = roster.target == 1 && roster.counted > 1
        if roster.kept.count > roster.target || roster.kept.count == roster.target && !isStandby {
            return remove(learner, "the store already has enough etcd voters")
        }
        let isInMaintenance = learner.peer.flatMap { roster.candidates[$0]?.isInMaintenance }
        if !learner.isUsable, learner.unhealthyFor >= settings.replaceAfter,
            isInMaintenance != true
        {
            let verb = learner.isStarted ? "responded" : "started"
            return remove(
                learner, "it has not \(verb) for \(Roster.text(learner.unhealthyFor))")
        }
        return nil
    }

    // MARK: All voters are healthy

    /// Adds missing voters, then removes departing ones, then removes surplus ones.
    private func fit() -> MembershipStep {
        let (kept, target) = (roster.kept.count, roster.target)
        let within = kept + roster.free.count + roster.learners.count
        let goal = min(target, within.isMultiple(of: 2) ? within - 1 : within)
        if kept < goal { return grow() }
        if let step = takeOut(isComplete: kept >= target) { return step }
        if kept > target {
            guard let member = leastNeeded() else { return .nothing }
            return remove(member, tooMany)
        }
        if target == 1, roster.counted > 1 { return standby() }
        if kept < target {
            let missing = target - kept
            return wait(
                "the store needs \(missing) more etcd voter\(missing == 1 ? "" : "s"), "
                    + "but \(absent)")
        }
        return .nothing
    }

    private func grow() -> MembershipStep {
        guard let learner = roster.learners.first, let peer = learner.peer else {
            return roster.free.first.map { .addLearner($0.peer) } ?? .nothing
        }
        guard learner.isUsable else { return waitFor(learner) }
        return .promote(member: learner.id, peer)
    }

    /// Returns the step for the next healthy voter that must leave, or nil if there is none. If
    /// `isComplete` is false, fewer voters than the target would remain. The voter is then removed
    /// only if that leaves an odd number, because two voters cannot tolerate a failure.
    private func takeOut(isComplete: Bool) -> MembershipStep? {
        let going = roster.going.filter { !$0.member.isLearner }
        guard let (member, why) = going.first(where: { !$0.member.isLeader }) ?? going.first
        else { return nil }
        let left = roster.voters.count - 1
        if left == 0 {
            return wait(
                "\(roster.name(member)) is the only etcd voter and cannot be replaced yet, "
                    + "because \(absent)")
        }
        if !isComplete, left.isMultiple(of: 2), left == roster.kept.count {
            return wait(
                "\(roster.name(member)) must remain an etcd voter for now: removing it would "
                    + "leave \(left) voters, which tolerate fewer failures. It cannot be "
                    + "replaced yet, because \(absent). gd2 will remove this voter when another "
                    + "node can take over, or when the unreachable nodes have been down for "
                    + Roster.text(settings.replaceAfter)
            )
        }
        guard member.isLeader else { return remove(member, why) }
        guard let successor = roster.kept.first, let peer = successor.peer else {
            return wait(
                "\(roster.name(member)) is the etcd leader, and no other voter can take over")
        }
        return .moveLeader(to: successor.id, peer)
    }

    /// Picks the surplus voter to remove: never the leader, preferably one that shares its zone
    /// with others, then one that is in maintenance.
    private func leastNeeded() -> Member? {
        let zones = roster.kept.compactMap { candidate($0)?.zone }
        func rank(_ member: Member) -> (Int, Int, UInt64) {
            let zone = candidate(member)?.zone ?? ""
            return (
                zones.count { $0 == zone }, candidate(member)?.isInMaintenance == true ? 1 : 0,
                member.id
            )
        }
        return roster.kept.filter { !$0.isLeader }.max { rank($0) < rank($1) }
    }

    private func candidate(_ member: Member) -> Candidate? {
        member.peer.flatMap { roster.candidates[$0] }
    }

    /// With two nodes, the second is a learner. It has a full copy of the store to recover from.
    private func standby() -> MembershipStep {
        if let learner = roster.learners.first {
            return learner.isUsable ? .nothing : waitFor(learner)
        }
        if let candidate = roster.free.first { return .addLearner(candidate.peer) }
        return wait("cannot replicate the store (etcd) to a second node: \(absent)")
    }

    // MARK: Messages

    private func waitFor(_ learner: Member) -> MembershipStep {
        wait(
            "the non-voting etcd member on \(roster.name(learner)) still has not "
                + "\(learner.isStarted ? "responded" : "started") after "
                + "\(Roster.text(learner.unhealthyFor))")
    }

    private func wait(_ reason: String) -> MembershipStep {
        .wait("\(reason) (\(roster.arithmetic))")
    }

    private var tooMany: String {
        "the store has \(roster.kept.count) etcd voters, "
            + "but a \(roster.counted)-node cluster needs only \(roster.target)"
    }

    /// Describes the nodes that are eligible to vote but unavailable.
    private var absent: String {
        let absent = roster.candidates.values.filter { candidate in
            candidate.isEligible && !candidate.isAvailable
                && !roster.kept.contains { $0.peer == candidate.peer }
        }
        if absent.isEmpty { return "no other node is eligible to be an etcd voter" }
        return absent.sorted { $0.peer < $1.peer }.map { candidate in
            let why = candidate.isReachable ? "in maintenance" : "unreachable"
            return "\(roster.name(candidate.peer)) is \(why)"
        }.joined(separator: ", ")
    }

    private func remove(_ member: Member, _ reason: String) -> MembershipStep {
        guard roster.canSpare(member) else {
            return wait(
                "the etcd member on \(roster.name(member)) cannot be removed yet, because quorum "
                    + "depends on it"
            )
        }
        return .remove(member: member.id, member.peer, reason: reason)
    }
}

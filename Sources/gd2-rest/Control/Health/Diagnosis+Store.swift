import Feature
import Formats

extension Diagnosis {
    mutating func examineStore(_ facts: HealthFacts) {
        let store = facts.store
        check(facts.unreadable.isEmpty ? nil : unreadable(facts.unreadable))
        for (node, values) in facts.invalidValues.sorted(by: { $0.key < $1.key }) {
            check(invalid(values, of: node))
        }
        check(store.overloadedVoters.isEmpty ? nil : overloaded(store.overloadedVoters))
        check(changesRefused(store.refusedSecondsAgo, facts.localNode))
        guard !facts.slowDaemons.contains("gd2-store") else { return }
        check(store.answers ? nil : unreachable(facts.localNode))
        // The remaining checks need a response from gd2-store.
        guard store.answers else { return }
        if let address = store.formerAddress, !store.isWritable {
            check(addressChanged(address, facts.localNode))
        } else {
            examineQuorum(facts)
        }
        for endpoint in store.endpoints ?? [] {
            guard let isHealthy = endpoint.isHealthy else { continue }
            check(isHealthy ? nil : unhealthy(endpoint))
        }
        // gd2 does not manage the size, snapshots or members of an external etcd.
        guard store.endpoints == nil else { return }
        for node in facts.nodes {
            if let database = node.report?.database { check(nearlyFull(node.name, database)) }
        }
        examineSnapshots(facts)
        check(twoNodes(facts.nodes))
    }

    private func unreachable(_ node: String) -> Finding {
        Finding(
            code: .storeUnresponsive, severity: .error, object: .node(node),
            why:
                "gd2-store is not responding, so the state of the store (etcd) and the other "
                + "nodes is unknown",
            next: "on \(node), check whether gd2-store has stopped, is hung or is overloaded",
            command: "systemctl status gd2-store")
    }

    private func overloaded(_ voters: [String]) -> Finding {
        Finding(
            code: .storeOverloaded, severity: .warning, object: .cluster,
            why: "the store (etcd) is overloaded on \(voters.joined(separator: ", ")); new changes "
                + "may be refused, and role failover and automatic repair may be delayed",
            next: "send fewer changes; if the overload lasts, check the CPU and disk load of the "
                + "etcd voters. To list the voters, run",
            command: "glustercli cluster members")
    }

    private func changesRefused(_ secondsAgo: Int64?, _ node: String) -> Finding? {
        guard let secondsAgo else { return nil }
        return Finding(
            code: .changesRefused, severity: .warning, object: .node(node),
            why: "gd2-rest refused a change \(secondsAgo) s ago because the cluster was busy",
            next: "send fewer changes at once; to see who has made changes, run",
            command: "glustercli history")
    }

    private func unreadable(_ keys: [String]) -> Finding {
        let named = keys.prefix(Limits.keysNamed).joined(separator: ", ")
        let more = keys.count - Limits.keysNamed
        return Finding(
            code: .recordUnreadable, severity: .error, object: .cluster,
            why: "these etcd records are damaged or were written by a newer gd2 version: "
                + named + (more > 0 ? " and \(more) more" : "")
                + ". Bricks keep running, but you cannot list or change the affected volumes "
                + "or other objects",
            next:
                "if other nodes run a newer gd2 version, upgrade this node. Otherwise, restore "
                + "the latest store snapshot from before the damage (see "
                + "docs/operators/recovery.md). To list the store snapshots, run",
            command: "glustercli cluster snapshot list")
    }

    private func invalid(_ values: [String], of node: String) -> Finding {
        Finding(
            code: .recordInvalid, severity: .warning, object: .node(node),
            why: "some of the node's settings are invalid and are ignored: "
                + values.joined(separator: ", "),
            next:
                "correct gd2-store.toml on \(node) and restart gd2-store; to validate the file, "
                + "run",
            command: "gd2-store --check-config")
    }

    private mutating func examineQuorum(_ facts: HealthFacts) {
        let store = facts.store
        let isShort = store.quorum.map { $0.up < $0.needed } ?? false
        if let quorum = store.quorum {
            check(isShort && !store.isWritable ? noQuorum(quorum, store.message) : nil)
            // A writable store has quorum, even if the voters' status suggests otherwise.
            let isDown = quorum.up < quorum.voters && !isShort
            check(
                isDown ? voterUnreachable(quorum, hasSpare: facts.nodes.count > quorum.voters) : nil
            )
        }
        check(store.isWritable || isShort ? nil : readOnly(store.message))
    }

    private func addressChanged(_ address: String, _ node: String) -> Finding {
        Finding(
            code: .addressChanged, severity: .error, object: .cluster,
            why: "the store is read-only, and \(node) no longer has the address \(address) that "
                + "the other nodes and the clients use",
            next: "restore the address or, once every node runs at its new address, run",
            command: "glustercli cluster renumber")
    }

    private func noQuorum(_ quorum: HealthFacts.Quorum, _ message: String) -> Finding {
        let next =
            quorum.voters == 1
            ? "check gd2-etcd on the only etcd voter (journalctl -u gd2-etcd); "
                + "to find that node, run"
            : "bring the unreachable etcd voters back online. If they are permanently lost, use "
                + "glustercli cluster recover as a last resort (see docs/operators/recovery.md). "
                + "Recovery discards any configuration changes that this node has not received. "
                + "To list the voters, run"
        return Finding(
            code: .noQuorum, severity: .error, object: .cluster,
            why:
                "\(status(of: quorum)); running bricks are unaffected, "
                + "but the configuration cannot be changed"
                + (message.isEmpty ? "" : " (\(message))"),
            next: next,
            command: "glustercli cluster members")
    }

    private func status(of quorum: HealthFacts.Quorum) -> String {
        let names = quorum.unreachable.joined(separator: ", ")
        let unreachable = names.isEmpty ? "" : "; unreachable: \(names)"
        return "\(quorum.up) of \(quorum.voters.counted("etcd voter")) "
            + "\(quorum.up == 1 || quorum.voters == 1 ? "is" : "are") reachable "
            + "(quorum is \(quorum.needed)\(unreachable))"
    }

    private func voterUnreachable(_ quorum: HealthFacts.Quorum, hasSpare: Bool) -> Finding {
        let spare = quorum.up - quorum.needed
        let meaning =
            spare == 0
            ? "one more failure will block configuration changes"
            : "the store can tolerate \(spare.counted("more failure"))"
        return Finding(
            code: .voterUnreachable, severity: .warning, object: .cluster,
            why: "\(status(of: quorum)); \(meaning)",
            next: (quorum.unreachable.isEmpty
                ? "start the unreachable etcd voter"
                : "start the unreachable node or, if it is running, check its gd2-etcd service")
                + (hasSpare
                    ? "; if the node stays down, another node will replace it as an etcd voter"
                    : "")
                + "; to list the voters, run",
            command: "glustercli cluster members", node: quorum.unreachable.first)
    }

    private func readOnly(_ message: String) -> Finding {
        Finding(
            code: .storeReadOnly, severity: .error, object: .cluster,
            why: "the store is read-only: \(message)",
            next: "check the status of the store", command: "glustercli cluster status")
    }

    private func unhealthy(_ endpoint: HealthFacts.Endpoint) -> Finding {
        Finding(
            code: .endpointUnhealthy, severity: .warning, object: .cluster,
            why: "endpoint \(endpoint.url) of the external etcd is unhealthy"
                + (endpoint.message.isEmpty ? "" : ": \(endpoint.message)"),
            next: "contact the administrator of the external etcd; to list its endpoints, run",
            command: "glustercli cluster members")
    }

    private func nearlyFull(_ node: String, _ database: HealthFacts.Database) -> Finding? {
        let (bytes, quota) = (database.bytes, database.quotaBytes)
        guard quota > 0, bytes >= quota / 100 * Limits.storePercent else { return nil }
        let isError = bytes >= quota / 100 * Limits.storeErrorPercent
        return Finding(
            code: .storeNearlyFull, severity: isError ? .error : .warning, object: .node(node),
            why:
                "the store (etcd) is using \(bytes) of its \(quota) bytes; when it is full, it "
                + "becomes read-only and you cannot change the configuration",
            next:
                "raise etcd-quota-bytes in /etc/gd2/gd2-store.toml on each node that runs etcd; "
                + "then, on one node at a time, run",
            command: "systemctl restart gd2-store gd2-etcd")
    }

    private mutating func examineSnapshots(_ facts: HealthFacts) {
        if let damaged = facts.store.damagedSnapshots {
            check(damaged.isEmpty ? nil : snapshotDamaged(damaged, facts.localNode))
        }
        // Only etcd members take snapshots, and an unreachable member may have one.
        let reports = facts.nodes.compactMap(\.report)
        guard reports.contains(where: { $0.database != nil }) else { return }
        let newest = reports.compactMap(\.snapshotTaken).max()
        // The first snapshot is taken shortly after startup.
        let isNew = reports.contains { report in
            report.runningSeconds.map { $0 < Limits.firstSnapshotSeconds } ?? false
        }
        if newest != nil || !isNew { check(snapshotOld(newest, facts.now)) }
    }

    private func snapshotDamaged(_ names: [String], _ node: String) -> Finding {
        Finding(
            code: .snapshotDamaged, severity: .warning, object: .node(node),
            why: "these snapshots of the store (etcd) are damaged and cannot be restored: "
                + names.joined(separator: ", "),
            next:
                "check the disk, delete the damaged files and take a new snapshot with "
                + "glustercli cluster snapshot create; to list the files, run",
            command: "glustercli cluster snapshot list")
    }

    private func snapshotOld(_ newest: Int64?, _ now: Int64) -> Finding? {
        let hours = newest.map { (now - $0) / 3_600 }
        if let hours, hours < Limits.snapshotHours { return nil }
        return Finding(
            code: .snapshotOld, severity: .warning, object: .cluster,
            why: hours.map { "the newest store snapshot is \($0) h old" }
                ?? "no reachable node has a store snapshot",
            next:
                "check the gd2-store log for snapshot failures; "
                + "to take a snapshot now, run this command on a node that is an etcd voter",
            remedy: .saveStore)
    }

    private func twoNodes(_ nodes: [HealthFacts.Node]) -> Finding? {
        guard nodes.count == 2 else { return nil }
        return Finding(
            code: .twoNodesWithoutWitness, severity: .warning, object: .cluster,
            why:
                "only one of the cluster's two nodes is a voting member of the store (etcd); if "
                + "that node fails, you will not be able to change the configuration",
            next:
                "add a third node as a tiebreaker; it does not need any bricks (see \"witness\" in "
                + "docs/operators/nodes.md). To create a join token for the new node, run",
            remedy: .addNode)
    }
}

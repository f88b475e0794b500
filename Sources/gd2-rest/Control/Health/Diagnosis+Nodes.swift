import Daemon
import Feature
import Formats
import GlusterModel

extension Diagnosis {
    mutating func examineNodes(_ facts: HealthFacts) {
        check(wrongClock(facts))
        for program in facts.programs {
            check(program.answers ? nil : unreachable(program.name, on: facts.localNode))
        }
        for node in facts.nodes {
            // Without gd2-store, the reachability of other nodes is unknown.
            if facts.store.answers {
                check(node.outage.map { unreachable(node.name, $0) })
                if node.outage == nil { check(node.report == nil ? unreported(node) : nil) }
            }
            if let skew = node.clockSkewMs { check(skewed(node.name, skew, facts.localNode)) }
            if let report = node.report {
                examine(report, of: node.name, facts.now)
                // The local daemons were already checked directly.
                let unreachable = node.name == facts.localNode ? [] : report.silentPrograms
                for program in unreachable { check(self.unreachable(program, on: node.name)) }
            }
            for program in node.programs { check(refused(program, node.name)) }
            check(node.isInMaintenance ? inMaintenance(node.name) : nil)
            check(left(node))
            check(fenced(node))
            if let isKept = node.isClockSynchronized, facts.nodes.count > 1 {
                check(isKept ? nil : unkept(node.name))
            }
            check(node.blockedPorts.isEmpty ? nil : blocked(node))
            if !node.ignoredFiles.isEmpty { check(misnamed(node)) }
            check(node.missingNetworks.isEmpty ? nil : missing(node))
        }
        for authority in facts.authorities { check(ends(authority, facts.now)) }
        for removed in facts.removed { check(hasKeys(removed)) }
        check(mixed(facts.nodes))
    }

    private func unreachable(_ name: String, _ outage: HealthFacts.Outage) -> Finding {
        let cause = outage.why.isEmpty ? "" : " (\(outage.why))"
        return Finding(
            code: .peerUnreachable, severity: .error, object: .node(name),
            why: outage.summary(of: name) + cause,
            next:
                "check that the node is up, gd2-store is running and TCP port 24008 is open. "
                + "If the node was replaced or reinstalled, get a code from glustercli peer pair "
                + "on the new machine, then use "
                + "glustercli peer replace \(name) \(name) --code CODE. To see all nodes, run",
            command: "glustercli peer status")
    }

    private func inMaintenance(_ name: String) -> Finding {
        Finding(
            code: .peerInMaintenance, severity: .warning, object: .node(name),
            why: "the node is in maintenance, so its bricks are stopped",
            next: "when the node is ready, take it out of maintenance",
            remedy: .endMaintenance(of: name))
    }

    private func unreachable(_ program: String, on node: String) -> Finding {
        let meaning =
            switch program {
            case "gd2-pmap":
                "clients cannot mount volumes from this node or reconnect to its bricks"
            case "gd2-brickd":
                "running bricks are unaffected, but bricks on this node cannot be started, "
                    + "stopped or monitored"
            case "gd2-rest": "glustercli and the REST API are unavailable on this node"
            default: "its services are unavailable on this node"
            }
        return Finding(
            code: .programUnresponsive, severity: .error, object: .node(node),
            why: "\(program) is not responding; \(meaning)",
            next: "on \(node), check journalctl -u \(program) and uptime; unless the node is "
                + "overloaded, restart the daemon with",
            command: "systemctl restart \(program)")
    }

    private func unreported(_ node: HealthFacts.Node) -> Finding {
        Finding(
            code: .nodeUnreported, severity: .warning, object: .node(node.name),
            why: "cannot check the node's settings, certificates or etcd status: "
                + "\(node.unreported)",
            next: "the node may be busy; if the problem persists, check gd2-store on "
                + "\(node.name). To repeat the check, run",
            command: "glustercli doctor")
    }

    private func wrongClock(_ facts: HealthFacts) -> Finding? {
        guard facts.now < earliestValidTime else { return nil }
        return Finding(
            code: .clockWrong, severity: .error, object: .node(facts.localNode),
            why:
                "the clock is at least "
                + "\(((earliestValidTime - facts.now) / 86_400).counted("day")) behind, so "
                + "certificates are not valid yet and the store (etcd) is unreachable; "
                + "bricks and mounts keep working",
            next:
                "set the clock and enable chrony or systemd-timesyncd; gd2 will then recover "
                + "automatically. To check the clock, run",
            command: "timedatectl status")
    }

    private func skewed(_ name: String, _ skew: Int64, _ localNode: String) -> Finding? {
        let size = abs(skew)
        guard size > Limits.skewMs else { return nil }
        let text = "\(size / 1_000).\(size % 1_000 / 100)"
        return Finding(
            code: .clockSkew, severity: .warning, object: .node(name),
            why:
                "the clock on \(name) is \(text) s \(skew < 0 ? "behind" : "ahead of") "
                + "\(localNode)",
            next: "synchronize both clocks with chrony or systemd-timesyncd; "
                + "to check the clock on each node, run",
            command: "timedatectl status")
    }

    private mutating func examine(
        _ report: HealthFacts.Report, of name: String, _ now: Int64
    ) {
        check(report.isOpenToJoin ? open(name) : nil)
        if let free = report.freeBytes { check(nearlyFull(name, free)) }
        for certificate in report.certificates { check(expires(certificate, of: name, now)) }
    }

    private func nearlyFull(_ name: String, _ free: UInt64) -> Finding? {
        guard free < Limits.freeBytes else { return nil }
        let isError = free < Limits.freeErrorBytes
        return Finding(
            code: .diskNearlyFull, severity: isError ? .error : .warning, object: .node(name),
            why: "the file system that holds /var/lib/gd2 has only \(free >> 20) MiB free; "
                + (isError
                    ? "gd2 can no longer save its state, and etcd on this node will exit"
                    : "if the file system fills up, gd2 will be unable to save its state"),
            next: "free up space or grow the file system; to see disk usage, log in to \(name) "
                + "and run",
            command: "du -xhd1 /var")
    }

    private func open(_ name: String) -> Finding {
        Finding(
            code: .openJoin, severity: .warning, object: .node(name),
            why: "the open-join setting is enabled, so any host that can reach TCP port 24008 "
                + "can join the cluster",
            next:
                "add nodes with join tokens instead (glustercli peer token create). On \(name), "
                + "remove open-join from /etc/gd2/gd2-store.toml, then run",
            command: "systemctl restart gd2-store")
    }

    private func expires(
        _ certificate: HealthFacts.Certificate, of name: String, _ now: Int64
    ) -> Finding? {
        let days = (certificate.expires - now) / 86_400
        let isOver = certificate.expires <= now
        guard isOver || days < Limits.certificateDays else { return nil }
        return Finding(
            code: .certificateExpires,
            severity: isOver || days < Limits.certificateErrorDays ? .error : .warning,
            object: .node(name),
            why: "the node's internal TLS certificate \"\(certificate.use)\" "
                + (isOver ? "has expired" : "expires in \(days.counted("day"))")
                + "; gd2 should have renewed it automatically 30 days before expiry",
            next: "to find out why the renewal failed, check the log on \(name)",
            command: "journalctl -u gd2-store -p warning")
    }

    static func expiry(inSeconds seconds: Int64) -> String {
        seconds <= 0 ? "has expired" : "expires in \((seconds / 86_400).counted("day"))"
    }

    private func ends(_ authority: HealthFacts.Authority, _ now: Int64) -> Finding? {
        let days = (authority.expires - now) / 86_400
        guard days < Limits.authorityDays else { return nil }
        return Finding(
            code: .authorityEnds, severity: .warning, object: .cluster,
            why:
                "the cluster's \"\(authority.use)\" CA "
                + "\(Self.expiry(inSeconds: authority.expires - now)); when a CA expires, "
                + "all certificates that it issued become invalid",
            next: "to replace the cluster's CAs without downtime, run",
            command: "glustercli cluster ca rotate")
    }

    private func hasKeys(_ removed: HealthFacts.Removed) -> Finding {
        let waiting = removed.waitingFor.map { "; waiting for \($0)" }.joined()
        return Finding(
            code: .removedPeerHasKeys, severity: .warning, object: .node(removed.name),
            why:
                "the node was removed, but its disk may still contain the cluster's CA keys. "
                + "Anyone with these keys can access etcd (TCP port 2380) until the CAs are "
                + "rotated. Status: \(removed.why)\(waiting)",
            next: waiting.isEmpty
                ? "wait for the automatic CA rotation, or start it now with "
                    + "glustercli cluster ca rotate; to check progress, run"
                : "start the nodes that the CA rotation is waiting for, or remove them if they "
                    + "are permanently lost; to check progress, run",
            command: "glustercli cluster ca show")
    }

    private func refused(_ program: HealthFacts.Program, _ name: String) -> Finding? {
        guard let refusal = program.refusal else { return nil }
        return Finding(
            code: .buildRefused, severity: .error, object: .node(name),
            why: "\(program.name) \(program.version) cannot make changes: \(refusal)",
            next:
                "install the same gd2 version on \(name) as on the other nodes; to compare "
                + "versions, run",
            command: "glustercli cluster version")
    }

    private func mixed(_ nodes: [HealthFacts.Node]) -> Finding? {
        var holders: [String: [String]] = [:]
        for node in nodes {
            for version in Set(node.programs.map(\.version)) {
                holders[version, default: []].append(node.name)
            }
        }
        guard holders.count > 1 else { return nil }
        let text = holders.sorted { $0.key < $1.key }.map { version, names in
            "\(version) on \(names.sorted().joined(separator: ", "))"
        }.joined(separator: "; ")
        return Finding(
            code: .versionsMixed, severity: .warning, object: .cluster,
            why: "the cluster is running more than one gd2 version: \(text)",
            next:
                "finish the upgrade one node at a time to enable the new version's features; to "
                + "compare versions, run",
            command: "glustercli cluster version")
    }

    private func left(_ node: HealthFacts.Node) -> Finding? {
        guard !node.left.isEmpty else { return nil }
        // A deferred step can also concern a brick that is in use, such as one with a snapshot.
        let volumes = Set(node.left.map(\.volume)).sorted().map { "volume \($0)" }
        var finding = Finding(
            code: .leftToClean, severity: .warning, object: .node(node.name),
            why: "the node has not finished cleaning up after jobs on "
                + volumes.joined(separator: ", "),
            next: "if the problem persists, check the disks and gd2-brickd's log on \(node.name); "
                + "to list the jobs, run",
            command: "glustercli peer show \(node.name)")
        if node.outage != nil {
            finding.next =
                "start the node or, if it is permanently lost, remove it from the cluster; "
                + "to check the node's status, run"
            finding.command = "glustercli peer status"
        }
        return finding
    }

    private func unkept(_ name: String) -> Finding {
        Finding(
            code: .clockUnkept, severity: .warning, object: .node(name),
            why: "the clock is not synchronized, so it will drift from the other nodes' clocks",
            next:
                "install chrony or systemd-timesyncd, or check that a time server is reachable; "
                + "to check the clock, log in to \(name) and run",
            command: "timedatectl status")
    }

    private func blocked(_ node: HealthFacts.Node) -> Finding {
        let named = node.blockedPorts.prefix(Limits.portsNamed).map { "\($0.address) (\($0.use))" }
        let rest = node.blockedPorts.count - named.count
        return Finding(
            code: .portBlocked, severity: .error, object: .node(node.name),
            why: "\(node.blockedPorts[0].from) cannot reach \(named.joined(separator: ", "))"
                + (rest > 0 ? " and \(rest) more" : "") + ": a firewall is dropping the traffic",
            next:
                "allow other nodes and clients to reach these ports; "
                + "to list the ports and the hosts that need access, run",
            command: "glustercli firewall \(node.name)")
    }

    private func misnamed(_ node: HealthFacts.Node) -> Finding {
        Finding(
            code: .configIgnored, severity: .warning, object: .node(node.name),
            why: "no daemon reads \(node.ignoredFiles.joined(separator: ", "))",
            next:
                "move the settings to a supported file "
                + "(\(ConfigurationDirectory.fileNames.joined(separator: ", "))) "
                + "on \(node.name), then restart gd2 there",
            command: "systemctl restart gd2.target")
    }

    private func missing(_ node: HealthFacts.Node) -> Finding {
        let names = node.missingNetworks.joined(separator: ", ")
        return Finding(
            code: .networkMissing, severity: .warning, object: .node(node.name),
            why:
                "the node has no address in "
                + "\(node.missingNetworks.count == 1 ? "network" : "networks") \(names); "
                + "clients in that network will be given the node's first address instead, "
                + "which they may be unable to reach",
            next:
                "assign the node an address in that network, or correct the network's subnets; to "
                + "see the subnets, run",
            command: "glustercli network show \(node.missingNetworks[0])")
    }

    private func fenced(_ node: HealthFacts.Node) -> Finding? {
        guard !node.fences.isEmpty else { return nil }
        let text = node.fences.map { "\($0.volume) (fenced by \($0.by) at \($0.since))" }
            .joined(separator: "; ")
        return Finding(
            code: .peerFenced, severity: .warning, object: .node(node.name),
            why:
                "the node was fenced (declared down with --fence) and missed configuration "
                + "changes to these volumes: \(text). Keep clients from reaching the node "
                + "until its configuration is up to date",
            next:
                "before you start the node, make sure that it can reach the other nodes, so that "
                + "it can update its configuration. If the node is permanently lost, remove "
                + "it from the cluster. For details, run",
            command: "glustercli peer show \(node.name)")
    }
}

extension HealthFacts.Outage {
    /// For example, "h3 has been unreachable for 57 s".
    func summary(of node: String) -> String {
        seconds.map { "\(node) has been unreachable for \($0.durationText)" }
            ?? "\(node) is unreachable"
    }
}

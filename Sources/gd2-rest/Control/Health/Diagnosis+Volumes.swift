import Feature
import Formats

extension Diagnosis {
    mutating func examineVolumes(_ facts: HealthFacts) {
        let unresponsive = Set(facts.nodes.filter { $0.outage != nil }.map(\.name))
        for volume in facts.volumes {
            check(volume.isReplica2WithoutArbiter ? splitBrain(volume.name) : nil)
            check(volume.unreachableNode.map { unreachable(volume.name, $0) })
            for group in groups(of: volume) { check(unwritable(group, volume, unresponsive)) }
            for brick in volume.bricks {
                if case .unknown = brick.state { continue }
                var finding =
                    misplaced(brick, volume)
                    ?? offline(brick, volume.name, hasCopies: volume.subvolumes != nil)
                finding?.volume = volume.name
                finding?.node = brick.node
                check(finding)
            }
            // Without gd2-store this node cannot query the others, so their bricks are not
            // reported.
            for (node, bricks) in Dictionary(grouping: volume.bricks, by: \.node)
            where facts.store.answers || node == facts.localNode {
                let outage = facts.nodes.first { $0.name == node }?.outage
                check(unknown(bricks, on: node, volume.name, outage: outage))
            }
        }
        for job in facts.jobs { check(stuck(job)) }
    }

    private func groups(of volume: HealthFacts.Volume) -> [ArraySlice<HealthFacts.Brick>] {
        guard let size = volume.subvolumes?.bricks, size > 0 else { return [] }
        let count = volume.bricks.count / size * size
        return stride(from: 0, to: count, by: size).map { volume.bricks[$0..<$0 + size] }
    }

    /// Returns a finding if too few bricks of this set are online for clients to write.
    private func unwritable(
        _ bricks: ArraySlice<HealthFacts.Brick>, _ volume: HealthFacts.Volume,
        _ unreachable: Set<String>
    ) -> Finding? {
        let away = bricks.filter { brick in
            switch brick.state {
            case .online: false
            case .offline: true
            case .unknown: unreachable.contains(brick.node)
            }
        }
        guard let needed = volume.subvolumes?.needed, bricks.count - away.count < needed else {
            return nil
        }
        let names = away.map { "\($0.node):\($0.path)" }.joined(separator: ", ")
        return Finding(
            code: .volumeUnwritable, severity: .error, object: .volume(volume.name),
            why:
                "files are read-only or unavailable because \(away.count) of the \(bricks.count) "
                + "bricks that store them \(away.count == 1 ? "is" : "are") offline or "
                + "unreachable from this node: \(names)",
            next:
                "bring the nodes or bricks back online "
                + "(writes require \(needed) of the \(bricks.count) bricks); "
                + "to check their status, run",
            command: "glustercli volume status \(volume.name)")
    }

    private func splitBrain(_ name: String) -> Finding {
        Finding(
            code: .splitBrainLayout, severity: .warning, object: .volume(name),
            why:
                "the volume has two replicas and no arbiter; while one replica is offline, writes "
                + "either fail or risk split brain",
            next:
                "use an arbiter (replica 3 arbiter 1) or a thin arbiter; to see the current "
                + "layout, run",
            command: "glustercli volume show \(name)")
    }

    private func unreachable(_ name: String, _ node: String) -> Finding {
        Finding(
            code: .volumeUnreachable, severity: .error, object: .volume(name),
            why:
                "clients cannot mount the volume: its bricks use IPv4, but \(node) has only IPv6 "
                + "addresses",
            next: "stop the volume, switch it to IPv6 with this command, then start it again",
            remedy: .setOption("transport.address-family", to: "inet6", of: name))
    }

    /// A clone or an attached volume has stopped placeholders for its missing bricks, on the node
    /// of another brick. Resetting one would put two copies on that node.
    private func misplaced(_ brick: HealthFacts.Brick, _ volume: HealthFacts.Volume) -> Finding? {
        guard brick.work == .disk, brick.state != .online,
            let set = groups(of: volume).first(where: { $0.contains(brick) }),
            (2..<max(2, set.count)).contains(set.count { $0.node == brick.node })
        else { return nil }
        let place = "\(brick.node):\(brick.path)"
        return Finding(
            code: .brickOffline, severity: .warning, object: .brick(place),
            why:
                "this brick of volume \(volume.name) is stopped, and is on the same node as "
                + "another brick in its replica or disperse set",
            next: "you can start the brick with glustercli volume reset-brick, but a failure of "
                + "\(brick.node) would then take both bricks offline; "
                + "to rebuild the brick on another node instead, run",
            remedy: .replaceBrick(place, of: volume.name))
    }

    private func offline(_ brick: HealthFacts.Brick, _ volume: String, hasCopies: Bool) -> Finding?
    {
        guard case .offline(let message) = brick.state else { return nil }
        let place = "\(brick.node):\(brick.path)"
        switch brick.work {
        case .node:
            return Finding(
                code: .brickOffline, severity: .warning, object: .brick(place),
                why:
                    "this brick of volume \(volume) is stopped because \(brick.node) is in "
                    + "maintenance",
                next: "when the node is ready, take it out of maintenance",
                remedy: .endMaintenance(of: brick.node))
        case .disk:
            return Finding(
                code: .brickOffline, severity: .warning, object: .brick(place),
                why: "this brick of volume \(volume) is stopped for disk maintenance",
                next: "when the disk is ready, bring the brick back online",
                remedy: .resetBrick(place, of: volume, createsDirectory: false))
        case nil: break
        }
        let (next, remedy) = repair(of: brick, volume, hasCopies: hasCopies)
        return Finding(
            code: .brickOffline, severity: .error, object: .brick(place),
            why: "this brick of volume \(volume) is offline"
                + (message.isEmpty ? "" : ": \(message)"),
            next: next, remedy: remedy)
    }

    private func repair(of brick: HealthFacts.Brick, _ volume: String, hasCopies: Bool) -> (
        next: String, remedy: Remedy
    ) {
        let start = Remedy.startBricks(of: volume)
        guard let disk = brick.disk else {
            return (
                "check the brick's log and the gd2-brickd log on \(brick.node), "
                    + "fix the cause, then run",
                start
            )
        }
        guard hasCopies else {
            return (
                "the brick has no replica, so it cannot be rebuilt; "
                    + "mount its original disk on \(brick.node), then run",
                start
            )
        }
        guard !brick.isOnDevice else {
            return (
                "reconnect the brick's device, "
                    + "or use glustercli device replace if its disk has failed; "
                    + "to list the devices, run",
                Remedy(command: "glustercli device list \(brick.node)")
            )
        }
        return (
            disk == .unreadable
                ? "remount or replace the disk on \(brick.node), then run"
                : "mount the disk on \(brick.node); if the disk is new, "
                    + "rebuild all its bricks with glustercli device replace \(brick.node) "
                    + "MOUNTPOINT, or only this brick by running",
            Remedy.resetBrick(
                "\(brick.node):\(brick.path)", of: volume, createsDirectory: disk != .emptyDirectory
            )
        )
    }

    /// `outage` is nil if the node is reachable.
    private func unknown(
        _ bricks: [HealthFacts.Brick], on node: String, _ volume: String,
        outage: HealthFacts.Outage?
    ) -> Finding? {
        let offline = bricks.compactMap { brick -> String? in
            guard case .unknown(let why) = brick.state, brick.wasOffline else { return nil }
            return why
        }.first
        let reasons = bricks.compactMap { brick -> String? in
            guard case .unknown(let why) = brick.state else { return nil }
            return why
        }
        // A brick that was already offline must not be hidden by one that was online.
        guard let reason = offline ?? reasons.last else { return nil }
        let (count, isUnresponsive) = (reasons.count, outage != nil)
        return Finding(
            code: .brickUnknown, severity: .warning, object: .volume(volume),
            why: "\(count.counted("brick")) on \(node) \(count == 1 ? "is" : "are") "
                + "in an unknown state: \(outage?.summary(of: node) ?? reason)",
            next: "the \(count == 1 ? "brick" : "bricks") may still be running; "
                + (isUnresponsive
                    ? "check \(node) and its network" : "check gd2-brickd on \(node)"),
            command: isUnresponsive ? "glustercli peer status" : "systemctl status gd2-brickd",
            node: node)
    }

    private func stuck(_ job: HealthFacts.Job) -> Finding? {
        guard job.seconds >= Limits.jobSeconds else { return nil }
        return Finding(
            code: .jobStuck, severity: .warning, object: .job(job.id),
            why: "\(job.what) has been running for \(job.seconds / 60) min: \(job.progress)",
            next: "check what the job is waiting for", command: "glustercli job show \(job.id)")
    }
}

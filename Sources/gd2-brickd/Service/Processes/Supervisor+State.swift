import BrickAPI
import GlusterModel
import StoreAPI
import StoreMirror

/// Exposes the state of this node's processes.
extension Supervisor {
    /// Yields once immediately, and then after each change.
    func changes() -> AsyncStream<Void> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
        watcherNext += 1
        let id = watcherNext
        watchers[id] = continuation
        continuation.yield()
        return stream
    }

    /// Notifies watchers that `volumes` have changed. Nil means all volumes.
    func notifyWatchers(_ volumes: Set<VolumeID>?) {
        // A report lets a waiting command return, and scripts then read the PID files at once.
        linkPIDFiles(of: volumes)
        if let volumes { unreportedVolumes?.formUnion(volumes) } else { unreportedVolumes = nil }
        for (id, watcher) in watchers {
            if case .terminated = watcher.yield() { watchers[id] = nil }
        }
    }

    var ports: [PortEntry] {
        slots.live.flatMap { role, slot -> [PortEntry] in
            guard case .online(let pid, _) = slot.machine.phase, !slot.name.isEmpty,
                let volume = role.volume
            else { return [] }
            let clear = PortEntry(name: slot.name, port: slot.port, pid: pid, volume: volume)
            let tls = slot.portForTLS.map {
                PortEntry(name: PortEntry.encrypted(slot.name), port: $0, pid: pid, volume: volume)
            }
            return [clear] + (tls.map { [$0] } ?? [])
        }
    }

    /// The ports of bricks that are running or about to start.
    var brickPorts: [BrickPort] {
        slots.live.compactMap { _, slot in
            guard let volume = slot.desired.served?.volume, slot.port > 0 else {
                return nil
            }
            return BrickPort(
                path: slot.name, port: slot.port, tlsPort: slot.tls?.port,
                encryptsAll: volume.encryptsAll)
        }
    }

    /// This node's reports on volumes.
    struct Reports: Sendable {
        /// Whether the reports cover all volumes.
        var isAll: Bool
        /// The value is nil for a volume that has no bricks on this node.
        var reports: [VolumeID: VolumeReport?]
        var states: [VolumeID: VolumeState] = [:]
    }

    /// Returns the reports that changed since the last call, plus the reports for `also`. Nil means
    /// all volumes.
    func newReports(also: Set<VolumeID>?) -> Reports {
        guard let peer = cluster.identity?.peer else { return Reports(isAll: false, reports: [:]) }
        let wanted = unreportedVolumes.flatMap { unreportedVolumes in
            also.map(unreportedVolumes.union)
        }
        unreportedVolumes = []
        var result = Reports(isAll: wanted == nil, reports: [:])
        for id in wanted ?? Set(cluster.volumes.keys) {
            let volume = cluster.volumes[id]
            let hasBricks = volume?.allBricks(of: peer).isEmpty == false
            result.reports[id] = .some(hasBricks ? report(of: id, slots.serving(id)) : nil)
            result.states[id] = volume?.head.state
        }
        return result
    }

    private func report(of volume: VolumeID, _ own: [ProcessSlot]) -> VolumeReport {
        let held = outdated.contains(volume) ? cluster.volumes[volume] : nil
        var whole = VolumeReport(
            volume: volume, bootID: bootID, incarnation: incarnation,
            headRevision: cluster.headRevisions[volume] ?? 0,
            converged: own.allSatisfy {
                !$0.desired.isAwaited
                    || $0.machine.isConverged && !$0.isRetiring
                        && !isMissingServerQuorum($0.desired)
            },
            bricks: own.map(report).sorted(by: Self.isBefore))
        whole.outdatedGeneration = namesakes.contains(volume) ? nil : held?.head.generation
        if held?.head.state == .started { whole.converged = false }
        return whole
    }

    private func report(_ slot: ProcessSlot) -> BrickReport {
        var report = slot.report
        if needsRestart(slot) { report.needsRestart = true }
        if isMissingServerQuorum(slot.desired) {
            report.message =
                "the node has lost server quorum (see the cluster.server-quorum-action option)"
        }
        if case .brick(_, let volume) = slot.desired.program, outdated.contains(volume.id),
            cluster.volumes[volume.id]?.head.state == .started, slot.machine.isDown
        {
            report.phase = .failed
            report.message =
                namesakes.contains(volume.id)
                ? "this volume reappeared when the cluster configuration was restored, but a "
                    + "newer volume has the same name. To recover the newer volume, follow "
                    + "docs/operators/recovery.md, then run glustercli volume attach "
                    + "\(volume.name)"
                : "the cluster configuration was restored from a backup that has an "
                    + "outdated definition of this volume; to update the store, run glustercli "
                    + "volume attach \(volume.name)"
        }
        return report
    }

    func states(of volume: VolumeID) -> [BrickState] {
        FileSystemInfo.states(
            slots.serving(volume).map(report).sorted(by: Self.isBefore),
            of: cluster.volumes[volume]?.topology.bricks ?? [])
    }

    /// Daemons first, then the bricks by index.
    private static func isBefore(_ one: BrickReport, _ other: BrickReport) -> Bool {
        (one.index, one.daemon ?? "") < (other.index, other.daemon ?? "")
    }

    /// The generation of the volume's topology in this node's view. Nil until there is a view.
    func generation(of volume: VolumeID, isCurrent: Bool) -> KnownGeneration? {
        guard let epoch = cluster.identity?.epoch else { return nil }
        return KnownGeneration(
            epoch: epoch, revision: cluster.revision, isCurrent: isCurrent,
            generation: cluster.volumes[volume]?.head.generation)
    }
}

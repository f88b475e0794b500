import Feature
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction
import VolumeOptions

/// A local daemon other than gd2-store, and the request that checks whether it is responding.
struct LocalDaemon: Sendable {
    let name: String
    let ask: @Sendable () async throws -> Void
}

/// `GET /v1/doctor`: collects the facts and passes them to ``Diagnosis``.
struct DoctorRoute: Sendable {
    var local: LocalStore
    var cluster: ClusterRoutes
    var bricks: NodeBricks
    let programs: [LocalDaemon]
    let features: FeatureFindings
    let plugins: Plugins
    let events: EventLog
    let gluster: GlusterFindings
    let tasks: ClusterTasks

    var listed: [RouteHandler] {
        [
            .read(API.doctor) { _ in
                async let ofFeatures = features.all()
                async let ofGluster = gluster.all()
                async let ofTasks = tasks.findings()
                async let ofPlugins = plugins.all(within: local.patient.waits.read)
                // These checks use the normal read timeout, so a busy node may yield no result.
                async let hosts = HostChecks(bricks: bricks, state: cluster.cluster.current).all()
                var facts = try await patient.facts()
                facts.add(await hosts)
                var info = DoctorInfo(Diagnosis(of: facts), node: facts.localNode)
                info.add(await ofFeatures)
                info.add(findings: await ofGluster + ofTasks)
                info.add(await ofPlugins)
                info.addWebhooks(in: events.view)
                return info
            }
        ]
    }

    private var patient: DoctorRoute {
        var patient = self
        patient.local = local.patient
        patient.cluster.local = patient.local
        patient.bricks = NodeBricks(own: bricks.own, local: patient.local)
        return patient
    }

    private func facts() async throws -> HealthFacts {
        async let polled = local.answer { try await local.calls.nodes() }
        async let states = volumes(cluster.cluster.current)
        async let answering = answering()
        let summary = try await cluster.summary()
        let nodes = (await polled).map { polled in
            Dictionary(polled.map { ($0.peer, $0) }) { first, _ in first }
        }
        let info = summary.info
        var facts = HealthFacts(
            now: summary.now, localNode: info.node.name, store: .init(summary, info),
            nodes: NodeFacts(summary: summary, polled: nodes).all)
        facts.volumes = await states
        facts.programs = await answering
        facts.unreadable = summary.state.unreadable
        for peer in summary.state.peers.values where !peer.invalidValues.isEmpty {
            facts.invalidValues[peer.name] = peer.invalidValues
        }
        facts.authorities = (summary.authorities?.authorities ?? []).filter(\.signs).map {
            .init(use: $0.use.rawValue, expires: $0.expires)
        }
        facts.removed = (summary.authorities?.removed ?? []).map { removed in
            let lacking = summary.authorities?.exchange?.lacking ?? []
            return .init(
                name: removed.name, why: removed.message,
                waitingFor: lacking.map { "\($0.name): \($0.message)" })
        }
        facts.jobs = jobs(summary)
        return facts
    }

    private func answering() async -> [HealthFacts.LocalDaemon] {
        await withTaskGroup(of: HealthFacts.LocalDaemon.self) { group in
            for program in programs {
                group.addTask {
                    let answer: Bool? = await local.answer {
                        try await program.ask()
                        return true
                    }
                    return .init(name: program.name, answers: answer != nil)
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
    }

    // MARK: Volumes

    private func volumes(_ state: ClusterState) async -> [HealthFacts.Volume] {
        let started = state.volumes.values.filter { $0.head.state == .started }
        // Only a limited number are queried, so sort the volumes last reported healthy to the end.
        let queried = started.sorted {
            (isHealthy($0, state) ? 1 : 0, $0.name) < (isHealthy($1, state) ? 1 : 0, $1.name)
        }.prefix(Limits.doctorVolumes)
        async let unreachable = local.unreachable(of: Set(state.peers.keys))
        async let withoutIPv4 = withoutIPv4(started, state)
        let found = await withTaskGroup(of: (VolumeID, NodeBricks.States).self) { group in
            for volume in queried {
                group.addTask { (volume.id, await bricks.states(of: volume, state)) }
            }
            var found: [VolumeID: NodeBricks.States] = [:]
            for await (volume, states) in group { found[volume] = states }
            return found
        }
        let disks = await disks(of: Array(queried), found)
        let (away, noIPv4) = (await unreachable, await withoutIPv4)
        return state.volumes.values.sorted { $0.name < $1.name }.map { volume in
            let isStarted = volume.head.state == .started
            let states = found[volume.id] ?? reported(volume, away, state)
            var fact = HealthFacts.Volume(
                name: volume.name.description,
                isReplica2WithoutArbiter: volume.topology.layout
                    == .replicate(copies: 2, arbiter: false)
                    && volume.topology.thinArbiter == nil,
                bricks: isStarted
                    ? zip(
                        volume.topology.allBricks,
                        VolumePresenter(state: state).bricks(volume, states)
                    ).map { brick, status in
                        var fact = self.fact(status, state)
                        let isResting = state.peers[brick.peer]?.isInMaintenance == true
                        fact.work = isResting ? .node : volume.isUp(brick) ? nil : .disk
                        fact.disk = disks[brick.id]
                        fact.isOnDevice = brick.space != nil
                        return fact
                    } : [])
            fact.subvolumes = WriteQuorum(of: volume).map {
                .init(bricks: volume.topology.layout.bricksCount, needed: $0.bricks)
            }
            if isStarted, volume.options[CreateOptions.addressFamily] != "inet6" {
                fact.unreachableNode = volume.topology.bricks.lazy.map(\.peer)
                    .first(where: noIPv4.contains).flatMap { state.peers[$0]?.name }
            }
            return fact
        }
    }

    /// Examines the directories of the bricks that should be running but are not.
    private func disks(of volumes: [Volume], _ states: [VolumeID: NodeBricks.States]) async
        -> [BrickID: HealthFacts.Brick.Disk]
    {
        let offline = volumes.flatMap { volume in
            volume.topology.bricks.filter { brick in
                guard let known = states[volume.id] else { return false }
                return volume.isUp(brick) && known.live[brick.peer] != nil && !known.isOnline(brick)
            }
        }
        let found = await Array(offline.prefix(Limits.doctorDirectories)).gather {
            brick -> [(BrickID, HealthFacts.Brick.Disk)] in
            switch await bricks.directoryState(of: brick) {
            case .missing: [(brick.id, .missingDirectory)]
            case .empty: [(brick.id, .emptyDirectory)]
            case .unreadable: [(brick.id, .unreadable)]
            case .populated, nil: []
            }
        }
        return Dictionary(found) { $1 }
    }

    private func withoutIPv4(_ volumes: [Volume], _ state: ClusterState) async -> Set<PeerID> {
        let peers = Set(volumes.flatMap { $0.topology.bricks.map(\.peer) })
        let hosts = Set(peers.compactMap { state.peers[$0]?.addresses.first })
        let found = await local.names.withoutIPv4(hosts)
        return peers.filter { state.peers[$0]?.addresses.first.map(found.contains) == true }
    }

    private func isHealthy(_ volume: Volume, _ state: ClusterState) -> Bool {
        volume.topology.allBricks.allSatisfy { brick in
            state.reports[volume.id]?[brick.peer]?.bricks
                .contains { $0.index == brick.index && $0.phase == .online } == true
        }
    }

    /// Returns the reported brick states of a volume that was not queried because of the limit.
    private func reported(
        _ volume: Volume, _ unreachable: Set<PeerID>, _ state: ClusterState
    ) -> NodeBricks.States {
        var states = NodeBricks.States()
        for peer in unreachable.intersection(volume.topology.allBricks.map(\.peer)) {
            let name = state.peers[peer]?.name ?? "\(peer)"
            states.missing[peer] = MissingNode(
                peerID: "\(peer)", name: name, message: "\(name) is unreachable")
        }
        return states
    }

    private func fact(_ brick: BrickStatus, _ state: ClusterState) -> HealthFacts.Brick {
        let peer = PeerID(brick.info.peerID).flatMap { state.peers[$0] }
        let message = brick.message ?? ""
        return HealthFacts.Brick(
            node: peer?.name ?? brick.info.host, path: brick.info.path,
            state: brick.isStale == true
                ? .unknown(message) : brick.online == true ? .online : .offline(message))
    }

    // MARK: Jobs

    private func jobs(_ summary: ClusterSummary) -> [HealthFacts.Job] {
        let presenter = JobPresenter(
            store: local.store, mirror: local.mirror, cluster: cluster.cluster)
        // Skip jobs that follow a task, because a task can legitimately take days.
        return JobReader().records(summary.view).filter { !$0.state.hasEnded && $0.task == nil }.map
        { job in
            HealthFacts.Job(
                id: job.id.description, what: "\(job.operation) of \(job.object)",
                seconds: summary.now - job.startedMs / 1_000,
                progress: presenter.info(job, summary.view).progress.text)
        }
    }
}

extension HealthFacts.Store {
    init(_ summary: ClusterSummary, _ info: ClusterInfo) {
        self.init(
            answers: summary.store != nil || summary.probed != nil, isWritable: info.isWritable,
            message: info.store)
        quorum = info.quorum.map {
            var quorum = HealthFacts.Quorum(
                voters: $0.voters.count, up: $0.votersUp, needed: $0.votersNeeded)
            quorum.unreachable = $0.votersSilent ?? []
            return quorum
        }
        endpoints = info.external?.endpoints.map {
            .init(url: $0.url, isHealthy: $0.healthy, message: $0.message ?? "")
        }
        damagedSnapshots = summary.snapshots?.filter(\.isDamaged).map(\.name).sorted()
    }
}

extension DoctorInfo {
    init(_ diagnosis: Diagnosis, node: String) {
        self.init(
            node: node, checks: diagnosis.checks, findings: diagnosis.findings.map(FindingInfo.init)
        )
    }
}

extension FindingInfo {
    init(_ finding: Finding) {
        let (kind, name): (String, String?) =
            switch finding.object {
            case .cluster: ("cluster", nil)
            case .node(let name): ("node", name)
            case .volume(let name): ("volume", name)
            case .brick(let name): ("brick", name)
            case .job(let id): ("job", id)
            }
        self.init(
            code: finding.code.rawValue, severity: finding.severity.rawValue, kind: kind,
            name: name, why: finding.why, next: finding.next, command: finding.command)
    }
}

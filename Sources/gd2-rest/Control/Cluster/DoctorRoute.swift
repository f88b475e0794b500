import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction
import VolumeOptions

/// A local daemon other than gd2-store, and the request that checks whether it is responding.
struct LocalDaemon: Sendable {
    let name: String
    let ask: @Sendable (_ timeout: Duration) async throws -> Void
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
    let credentials: CredentialHealth

    var listed: [RouteHandler] {
        [
            .read(API.doctor) { call in
                let omitsVolumes = try call.flag("findings-only")
                var info = try await examine().info
                if omitsVolumes { info.volumes = nil }
                return info
            }
        ]
    }

    /// Without `isThorough`, omits the checks that probe ports and processes or describe only this
    /// node.
    func examine(isThorough: Bool = true) async throws -> (
        info: DoctorInfo, volumes: [SurveyedVolume], gaps: CheckGaps
    ) {
        let state = cluster.cluster.current
        // Calls to many nodes would delay the checks of the local daemons until they timed out.
        let early = local.mirror.view.isWideCluster ? try await patient.facts() : nil
        let skipped = local.nodeCalls.skippedCount
        async let ofVolumes = features.all()
        async let ofCredentials = credentials.examine()
        async let ofRemovals = isThorough ? credentials.removalNote() : nil
        async let ofGluster = isThorough ? gluster.all() : []
        async let ofTasks = isThorough ? tasks.findings() : []
        async let ofPlugins = isThorough ? plugins.all(within: local.patient.waits.read) : nil
        async let hosts = isThorough ? HostChecks(bricks: bricks, state: state).all() : [:]
        let wasBusy = local.isHostBusy()
        let gate = features.core.cluster.changeGate
        let overloaded = gate.overload.refresh().voters
        var facts = if let early { early } else { try await patient.facts() }
        facts.store.overloadedVoters = overloaded.map { ClusterNames(state).name(of: $0) }.sorted()
        if isThorough { facts.store.refusedSecondsAgo = gate.refusedAgo?.components.seconds }
        if wasBusy || local.isHostBusy() {
            facts.markSlowDaemons(isStoreConnected: local.mirror.view.freshness == .current)
        }
        var found = await ofVolumes
        found.gaps.record(slowDaemons: facts.slowDaemons, on: facts.localNode)
        facts.volumes = await volumes(found.volumes, state)
        facts.add(await hosts)
        found.gaps.record(slowNodes: facts.uncheckedNodes(await hosts))
        var info = DoctorInfo(Diagnosis(of: facts), node: facts.localNode)
        info.add(found)
        info.add(findings: await ofGluster + ofTasks)
        let (examined, removal) = await (ofCredentials, ofRemovals)
        info.add(findings: examined.findings)
        if let error = examined.error {
            let isDown = facts.programs.contains { $0.name == "gd2-brickd" && !$0.answers }
            found.gaps.record(
                CredentialHealth.gap(error, isBrickdDown: isDown), of: CredentialHealth.check)
        } else if let error = removal?.error {
            found.gaps.record(.failure(error), of: CredentialHealth.check)
        } else {
            info.checks += 1
        }
        let https = HTTPSRecords(view: local.mirror.view)
        info.add(findings: https.findings(in: state, nowSeconds: facts.now))
        if let plugins = await ofPlugins {
            info.add(plugins)
            info.addWebhooks(in: events.view)
            info.addMail(in: events.view)
        }
        if local.nodeCalls.skippedCount > skipped { found.gaps.recordSkippedNodes() }
        let causes = Causes(
            info.findings, found.volumes, failed: found.failedBricks,
            withoutBrickd: facts.nodesWithoutBrickd)
        info.findings = causes.link(info.findings)
        if let gap = found.gaps.finding(among: info.findings) { info.findings.append(gap) }
        if isThorough { info.notes = DefaultsNote.note(for: state.volumes.values).map { [$0] } }
        if let note = removal?.note { info.notes = (info.notes ?? []) + [note] }
        let byVolume = Dictionary(grouping: info.findings, by: \.volume)
        let hidden: [String: Set<String>] =
            found.gaps.isEmpty ? [:] : events.announcedHealth.codes(hiddenBy: found.gaps)
        info.volumes = found.volumes.filter { $0.volume.head.snapshot == nil }.map { surveyed in
            let codes = byVolume["\(surveyed.volume.name)"]?.map(\.code) ?? []
            let unchecked = hidden["\(surveyed.volume.name)"] ?? []
            return surveyed.info(codes: Set(codes), unchecked: unchecked, now: facts.now)
        }
        return (info, found.volumes, found.gaps)
    }

    private var patient: DoctorRoute {
        var patient = self
        patient.local = local.patient
        patient.cluster.local = patient.local
        patient.bricks = NodeBricks(own: bricks.own, local: patient.local)
        return patient
    }

    private func facts() async throws -> HealthFacts {
        let extra: Duration = local.mirror.view.isWideCluster ? Limits.fanOutTime : .zero
        async let polled: [PolledNode]? = local.answer(within: local.waits.read + extra) {
            try? await local.calls.nodes()
        }
        async let answering = answering()
        async let former = local.answer { try await local.calls.formerAddress() }
        let summary = try await cluster.summary()
        let nodes = (await polled).map { polled in
            Dictionary(polled.map { ($0.peer, $0) }) { first, _ in first }
        }
        let info = summary.info
        var facts = HealthFacts(
            now: summary.now, localNode: info.node.name, store: .init(summary, info),
            nodes: NodeFacts(summary: summary, polled: nodes).all)
        facts.programs = await answering
        facts.store.formerAddress = await former ?? nil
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
                    let limit = max(local.waits.read, Limits.healthWait)
                    let answer: Bool? = await local.answer(within: limit) {
                        (try? await program.ask(limit)) == nil ? nil : true
                    }
                    return .init(name: program.name, answers: answer != nil)
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
    }

    // MARK: Volumes

    private func volumes(_ all: [SurveyedVolume], _ state: ClusterState) async
        -> [HealthFacts.Volume]
    {
        async let withoutIPv4 = withoutIPv4(all.filter { !$0.bricks.isEmpty }.map(\.volume), state)
        let disks = await disks(of: all)
        let noIPv4 = await withoutIPv4
        return all.map { surveyed in
            let volume = surveyed.volume
            let isStarted = volume.head.state == .started
            var fact = HealthFacts.Volume(
                name: volume.name.description,
                isReplica2WithoutArbiter: volume.topology.layout
                    == .replicate(copies: 2, arbiter: false)
                    && volume.topology.thinArbiter == nil,
                bricks: surveyed.bricks.map { found in
                    var fact = HealthFacts.Brick(found)
                    let brick = found.brick
                    let isResting = state.peers[brick.peer]?.isInMaintenance == true
                    fact.work = isResting ? .node : volume.isUp(brick) ? nil : .disk
                    fact.disk = disks[brick.id]
                    fact.wasOffline = !state.isReportedOnline(brick, of: volume)
                    return fact
                })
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
    private func disks(of volumes: [SurveyedVolume]) async -> [BrickID: HealthFacts.Brick.Disk] {
        let offline = volumes.flatMap { surveyed in
            surveyed.sets.joined().filter { $0.isDown && $0.hasAnswered }.map(\.brick)
                .filter(surveyed.volume.isUp)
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

    // MARK: Jobs

    private func jobs(_ summary: ClusterSummary) -> [HealthFacts.Job] {
        let presenter = JobPresenter(
            store: local.store, mirror: local.mirror, cluster: cluster.cluster)
        let all = features.core.transactions.jobs.reader.records(summary.view)
        // Skip jobs that follow a task, because a task can legitimately take days.
        return all.filter { !$0.state.hasEnded && $0.task == nil }.map { job in
            HealthFacts.Job(
                id: job.id.description, what: "\(job.operation) of \(job.object)",
                seconds: summary.now - job.startedMs / 1_000,
                progress: presenter.info(job, summary.view).progress.text)
        }
    }
}

extension HealthFacts.Brick {
    init(_ found: SurveyedBrick) {
        let state: State =
            switch found.state {
            case .online: .online
            case .offline(let message): .offline(message)
            case .unreachable(let reason), .unknown(let reason): .unknown(reason)
            }
        self.init(node: found.node, path: "\(found.brick.path)", state: state)
        isOnDevice = found.brick.space != nil
    }
}

extension HealthFacts.Store {
    init(_ summary: ClusterSummary, _ info: ClusterInfo) {
        self.init(
            answers: summary.store != nil || summary.probed != nil, isWritable: info.isWritable,
            message: info.store)
        hasStatus = summary.store != nil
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
        volume = volume ?? finding.volume
        node = node ?? finding.node
        fix = finding.fix
    }
}

import BrickAPI
import Feature
import GD2Error
import GlusterModel
import Logging
import Networks
import Processes
import StoreAPI
import StoreMirror
import VolumeOptions

/// Reconciles this node's bricks and daemons with the desired state in the store.
actor Supervisor {
    let host: any ProcessHost
    let command: ProcessCommand
    let plan: ProcessPlan
    let log: Logger
    let incarnation: IncarnationID
    let bootID = ProcessTable.bootID()
    var slots = SlotTable()
    /// Unwanted slots that are still waiting to be dropped.
    private var unwanted: Set<ProcessRole> = []
    /// Started volumes that need a node-wide daemon.
    private var servedByNode: Set<VolumeID> = []
    var sharedProcesses: [SharedProcessID: SharedProcess] = [:]
    private var starts: StartQueue
    var cluster = ClusterState() {
        didSet { cachedVolumes = nil }
    }
    /// Most background tasks read these lists on every run.
    private var cachedVolumes: VolumeLists?
    var options: ClusterOptions { ClusterOptions(cluster.clusterOptions) }
    private var serverQuorum = ServerQuorum.doubtful
    /// Processes that were running at startup and have not been adopted yet, keyed by socket.
    var found: [String: FoundProcess]
    /// Whether a current view of the store has been seen since startup.
    private var wasCurrent = false
    /// Whether the node was in maintenance, or under glusterd.
    private var wasResting = false
    /// Volumes for which stopping a process was deferred because the view was stale.
    private var volumesToRecheck: Set<VolumeID> = []
    /// Volumes that must not run, because this node has run a newer topology than the store's.
    private(set) var outdated: Set<VolumeID> = []
    /// The part of `outdated` that only has the name of a newer volume, and may be deleted.
    private(set) var namesakes: Set<VolumeID> = []
    var finishedTasks: FinishedTasks
    var skipsBusyFilesUntil = Duration.zero
    /// The volumes whose rebalance process is waiting for ``DirectoryWalks``.
    private(set) var heldMigrations: Set<VolumeID> = []
    /// The open file limit of the processes that are started here.
    let openFiles: Int
    /// Yields an item for each process to start, or to monitor until it exits.
    private let work: AsyncStream<Work>
    let workContinuation: AsyncStream<Work>.Continuation
    /// Yields when a process needs ticks, and also periodically.
    private let ticks: AsyncStream<Void>
    private let tickContinuation: AsyncStream<Void>.Continuation
    /// Yields each brick that was started or adopted, with its PID.
    nonisolated let runningBricks = AsyncStream<(ProcessRole, Int32)>.makeStream()
    var watchers: [Int: AsyncStream<Void>.Continuation] = [:]
    var watcherNext = 0
    /// Volumes whose reports may have changed since they were last read. Nil means all volumes.
    var unreportedVolumes: Set<VolumeID>?

    enum Work: Sendable {
        case start(ProcessRole)
        case follow(ProcessRole, any AttachedProcess)
        case followShared(SharedProcess)
        case restartMoved(ProcessRole, Volume, [String])
        case probe(ProcessRole, any AttachedProcess)
    }

    init(
        host: any ProcessHost, command: ProcessCommand, plan: ProcessPlan,
        incarnation: IncarnationID, log: Logger, finishedTasks: FinishedTasks = FinishedTasks(),
        openFiles: Int = .max
    ) {
        self.openFiles = openFiles
        self.finishedTasks = finishedTasks
        self.host = host
        self.command = command
        self.plan = plan
        self.incarnation = incarnation
        self.log = log
        starts = StartQueue(limit: command.configuration.startsAtOnce)
        found = host.running()
        (work, workContinuation) = AsyncStream.makeStream(of: Work.self)
        (ticks, tickContinuation) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
    }

    /// Starts and monitors processes until the task is cancelled, which leaves them running.
    func run() async {
        let (host, continuation) = (host, tickContinuation)
        await withDiscardingTaskGroup { group in
            group.addTask { await self.tickWhileNeeded() }
            group.addTask {
                while (try? await host.sleep(for: Limits.checkEvery)) != nil {
                    continuation.yield()
                }
            }
            for await item in work {
                group.addTask {
                    switch item {
                    case .start(let role): await self.start(role)
                    case .follow(let role, let process): await self.follow(role, process)
                    case .followShared(let process): await self.follow(process)
                    case .restartMoved(let role, let volume, let addresses):
                        await self.restart(role, of: volume, without: addresses)
                    case .probe(let role, let process): await self.probe(role, process)
                    }
                }
            }
            group.cancelAll()
        }
    }

    private func tickWhileNeeded() async {
        for await _ in ticks {
            repeat {
                tick()
                do { try await host.sleep(for: .milliseconds(Limits.tickMs)) } catch { return }
            } while !slots.ticking.isEmpty
        }
    }

    private func tick() {
        for (role, _) in slots.live {
            deliver(.tick, to: role)
            detectMissedSignIn(role)
        }
        let hasRetired = slots.ticking.contains {
            slots[$0]?.isRetiring == true && slots[$0]?.machine.isConverged == true
        }
        if hasUnused || hasRetired { update(cluster) }
    }

    /// Prioritises the start of the named brick, because a client is waiting for it.
    func hurry(_ name: String) { starts.hurry { [slots] in slots[$0]?.name == name } }

    var volumeLists: VolumeLists {
        let lists = cachedVolumes ?? VolumeLists(cluster, of: plan.peer)
        cachedVolumes = lists
        return lists
    }

    // MARK: What should run

    /// Applies a newer cluster state, in which only the volumes in `changed` differ from the
    /// previous state. Nil means that any volume may differ.
    func update(
        _ state: ClusterState, changed: Set<VolumeID>? = nil, outdated: Set<VolumeID>? = nil,
        namesakes: Set<VolumeID> = []
    ) {
        guard state.identity != nil else { return }
        let isSame =
            state.clusterOptions == cluster.clusterOptions
            && state.networks.hasTLS == cluster.networks.hasTLS
        var touched = isSame ? changed : nil
        recordEarlierTasks(in: state)
        let previous = cluster
        cluster = state
        restartDaemons(ofNodesMovedSince: previous)
        if let outdated { self.namesakes = namesakes.subtracting(outdated) }
        if let outdated = outdated?.union(namesakes), outdated != self.outdated {
            (self.outdated, touched) = (outdated, nil)
        }
        if state.freshness == .current {
            if !wasCurrent { (wasCurrent, touched) = (true, nil) }
            touched?.formUnion(volumesToRecheck)
            volumesToRecheck = []
        }
        let own = state.peers[plan.peer]
        if own?.isUnderGlusterd == true { leaveToGlusterd() }
        let isResting = own?.isInMaintenance == true || own?.isUnderGlusterd == true
        if isResting != wasResting { (wasResting, touched) = (isResting, nil) }
        var volumes = touched?.compactMap { state.volumes[$0] } ?? Array(state.volumes.values)
        for index in volumes.indices where self.outdated.contains(volumes[index].id) {
            volumes[index].head.state = .stopped
        }
        servedByNode.subtract(touched ?? servedByNode)
        servedByNode.formUnion(volumes.filter(plan.wantsNodeProcess).map(\.id))
        var desired =
            volumes.flatMap(plan.processes).filter { !isDone($0) }
            + plan.nodeProcesses(servedByNode.compactMap { state.volumes[$0] })
        if isResting { for index in desired.indices { desired[index].isUp = false } }
        heldMigrations.subtract(touched ?? heldMigrations)
        heldMigrations.formUnion(desired.filter { $0.isUp && awaitsWalk($0) }.flatMap(\.volumes))
        desired.removeAll { awaitsWalk($0) }
        for process in desired {
            want(process)
            if let id = process.role.volume, previous.identity != nil,
                previous.volumes[id]?.head.state != .started
            {
                slots[process.role]?.startsWithVolume = true
            }
        }
        endUnwanted(but: Set(desired.map(\.role)), touched)
        stopOrphans(state)
        notifyWatchers(touched)
    }

    /// Forgets the bricks that glusterd started, so that they keep running.
    private func leaveToGlusterd() {
        found = found.filter { !$0.value.isGlusterds }
        for (role, slot) in slots.live
        where slot.process != nil && slot.process?.pid == slot.glusterdsPid {
            starts.ended(role)
            slots[role] = nil
        }
    }

    /// Stops processes that no longer belong to a volume of this node, limited to `touched`.
    private func endUnwanted(but wanted: Set<ProcessRole>, _ touched: Set<VolumeID>?) {
        let roles =
            touched.map { $0.flatMap(slots.roles) + slots.roles(of: nil) + unwanted }
            ?? Array(slots.all.keys)
        unwanted = Set(roles).subtracting(wanted)
        defer { unwanted = unwanted.filter { slots[$0] != nil } }
        for role in unwanted {
            if let volume = role.volume {
                if cluster.unreadableVolumes.contains(volume) { continue }
                // For a deleted volume, check on every view whether its processes have exited.
                guard touched?.contains(volume) != false || cluster.volumes[volume] == nil
                else { continue }
            } else if !cluster.unreadableVolumes.isEmpty {
                continue
            }
            guard mayEnd(role), !isStillUsed(role) else { continue }
            deliver(.want(up: false, request: 0), to: role)
            if slots[role]?.machine.pid == nil, slots[role]?.machine.isConverged == true {
                slots[role] = nil
            }
        }
    }

    /// Never stop a running process because of a stale view. Such a view may predate the volume's
    /// start or its latest change: the cached view is saved shortly after a change, and later
    /// changes are replayed one at a time.
    private func mayEnd(_ role: ProcessRole) -> Bool {
        if cluster.freshness == .current || slots[role]?.machine.isDown != false { return true }
        if let volume = role.volume { volumesToRecheck.insert(volume) }
        return false
    }

    /// Whether a process may start with this node's view of the topology. Some daemons would damage
    /// files with an outdated one. For example, a self-heal daemon would clear the pending markers
    /// that the good bricks hold against a replacement brick.
    private func mayStart(_ process: DesiredProcess) -> Bool {
        guard case .daemon(let daemon, let volumes) = process.program,
            daemon.needsConfirmedTopology, !wasCurrent
        else { return true }
        return !volumes.contains(where: cluster.canHaveMoved) || slots[process.role] != nil
            || found[command.socket(key: process.key)] != nil
    }

    private func want(_ process: DesiredProcess) {
        guard mayStart(process) else { return }
        let role = process.role
        let attempts = slots[role]?.attempts ?? 0
        if let slot = slots[role], slot.isRetiring || slot.desired.key != process.key {
            guard slot.isRetiring || mayEnd(role) else { return }
            slots[role]?.isRetiring = true
            deliver(.want(up: false, request: 0), to: role)
            guard slots[role]?.machine.isConverged == true else { return }
            slots[role] = nil
        }
        if slots[role] == nil {
            var slot = ProcessSlot(process, socket: command.socket(key: process.key))
            slot.machine = SupervisedProcess(
                restarts: process.brick == nil || command.configuration.restartBricks)
            slot.attempts = attempts
            slot.device = process.brick.map { host.place(of: $0).device } ?? ""
            slots[role] = slot
            adopt(role)
        }
        slots[role]?.desired = process
        if isMissingServerQuorum(process) {
            return deliver(.want(up: false, request: process.request), to: role)
        }
        guard process.isUp || mayEnd(role) else { return }
        deliver(.want(up: process.isUp, request: process.request), to: role)
    }

    func update(_ quorum: ServerQuorum) {
        guard quorum != serverQuorum else { return }
        if quorum == .lost { log.error("server quorum lost") }
        if serverQuorum == .lost { log.notice("server quorum restored") }
        serverQuorum = quorum
        update(cluster)
    }

    func isMissingServerQuorum(_ process: DesiredProcess) -> Bool {
        guard process.isUp, case .brick(_, let volume) = process.program,
            options.needsServerQuorum(volume)
        else { return false }
        return !serverQuorum.allows(isRunning: slots[process.role]?.machine.isWanted == true)
    }

    func restart(_ role: ProcessRole) {
        guard slots[role]?.machine.isWanted == true else { return }
        slots[role]?.isRetiring = true
        deliver(.want(up: false, request: 0), to: role)
    }

    /// Adopts a process that is already running. Returns false if there is none.
    @discardableResult func adopt(_ role: ProcessRole) -> Bool {
        guard let slot = slots[role], let known = found.removeValue(forKey: slot.socket),
            let process = attach(to: known)
        else { return false }
        let age = host.age(of: known.pid)
        slots[role]?.process = process
        slots[role]?.port = known.port
        if known.isGlusterds { slots[role]?.glusterdsPid = known.pid }
        if known.tlsPort > 0 { slots[role]?.tls = TLSPort(port: known.tlsPort) }
        slots[role]?.startedAt = host.now - age
        // If two processes were given the same port, the listener may be the other one, so probe
        // each for its brick.
        let isAlone = known.share != nil || !takenPorts(but: role).contains(known.port)
        let listens =
            known.port == 0 || slot.desired.brick == nil
            || age > Limits.settledAfter && isAlone && host.isListening(on: known.port)
        log.info("process adopted", metadata: fields(of: role, ["pid": "\(known.pid)"]))
        deliver(.adopted(pid: known.pid, isListening: listens), to: role)
        detectMissedSignIn(role)
        workContinuation.yield(.follow(role, process))
        return true
    }

    func fields(of role: ProcessRole, _ more: Logger.Metadata = [:]) -> Logger.Metadata {
        (slots[role]?.desired.logFields ?? [:]).merging(more) { $1 }
    }

    /// Stops processes of deleted volumes. This requires a current view.
    private func stopOrphans(_ state: ClusterState) {
        guard state.freshness == .current, state.unreadableVolumes.isEmpty else { return }
        for (socket, process) in found where !process.isGlusterds {
            log.notice(
                "stopped orphaned process",
                metadata: ["pid": "\(process.pid)", "socket": "\(socket)"])
            terminate(process)
        }
        found = [:]
    }

    // MARK: Processes

    func deliver(_ event: SupervisedProcess.Event, to role: ProcessRole) {
        guard var slot = slots[role] else { return }
        let before = slot.machine
        let effects = slot.machine.next(on: event, now: host.now)
        slots[role] = slot
        for effect in effects {
            switch effect {
            case .spawn: starts.add(role)
            case .terminate: slot.process?.send(.terminate)
            case .kill: slot.process?.send(.kill)
            }
        }
        if !slot.machine.isBeginning { starts.ended(role) }
        for next in starts.admit() { workContinuation.yield(.start(next)) }
        if slot.needsTicks { tickContinuation.yield() }
        if before != slot.machine { notifyWatchers(Set(slot.desired.volumes)) }
    }

    /// Waits until the processes of `bricks` have exited. Throws on timeout.
    func waitForEnd(of bricks: [Brick], in volume: VolumeID) async throws {
        for _ in 0..<Limits.endPolls {
            let isRunning = bricks.contains { brick in
                // A replacement brick may already occupy the slot.
                guard let slot = slots[.brick(volume, index: brick.index)],
                    slot.desired.brick?.path == brick.path
                else { return false }
                return !slot.machine.isDown
            }
            if !isRunning, !endUnsupervised(bricks, in: volume) { return }
            try await host.sleep(for: .milliseconds(Limits.tickMs))
        }
        throw GD2Error(.conflict, "timed out waiting for the volume's brick processes to exit")
    }
}

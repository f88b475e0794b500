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

/// Makes this node's bricks and daemons be what the store says they should be.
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
    /// Started volumes that want a daemon of the whole node.
    private var servedByNode: Set<VolumeID> = []
    var sharedProcesses: [SharedPlace: SharedProcess] = [:]
    private var starts: StartQueue
    var cluster = ClusterState()
    var options: ClusterOptions { ClusterOptions(cluster.clusterOptions) }
    private var serverQuorum = ServerQuorum.doubtful
    /// Processes that ran when this program started and were not recognised yet, by socket.
    var found: [String: FoundProcess]
    /// Whether this run has seen a view of the store that was current.
    private var wasCurrent = false
    /// Whether the node was in maintenance, or under glusterd.
    private var wasResting = false
    /// Volumes of which a view that was not current would have ended something.
    private var volumesToRecheck: Set<VolumeID> = []
    /// Volumes that must not run, because this node has run a newer topology than the store's.
    private(set) var outdated: Set<VolumeID> = []
    /// The part of `outdated` that only has the name of a newer volume, and may be deleted.
    private(set) var namesakes: Set<VolumeID> = []
    var finishedTasks: FinishedTasks
    /// The most that a process which is started here may have.
    let openFiles: Int
    /// Sent for each process that is to be started, or followed until its end.
    private let work: AsyncStream<Work>
    let workContinuation: AsyncStream<Work>.Continuation
    /// Sent when a process needs ticks, and now and then.
    private let ticks: AsyncStream<Void>
    private let tickContinuation: AsyncStream<Void>.Continuation
    var watchers: [Int: AsyncStream<Void>.Continuation] = [:]
    var watcherNext = 0
    /// Volumes whose reports may have changed since they were asked for last; nil: all.
    var unreportedVolumes: Set<VolumeID>?

    enum Work: Sendable {
        case start(ProcessRole)
        case follow(ProcessRole, any AttachedProcess)
        case followShared(SharedProcess)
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

    /// Starts and follows processes until the task is cancelled; they run on.
    func run() async {
        let (host, continuation) = (host, tickContinuation)
        await withDiscardingTaskGroup { group in
            group.addTask { await self.tickWhileNeeded() }
            group.addTask {
                while (try? await host.sleep(for: Limits.lookEvery)) != nil { continuation.yield() }
            }
            for await item in work {
                group.addTask {
                    switch item {
                    case .start(let role): await self.start(role)
                    case .follow(let role, let process): await self.follow(role, process)
                    case .followShared(let process): await self.follow(process)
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
            lookForMissedSignIn(role)
        }
        let hasRetired = slots.ticking.contains {
            slots[$0]?.isRetiring == true && slots[$0]?.machine.isConverged == true
        }
        if hasUnused || hasRetired { update(cluster) }
    }

    /// A client waits for the brick of this name.
    func hurry(_ name: String) { starts.hurry { [slots] in slots[$0]?.name == name } }

    // MARK: What should run

    /// Takes a newer state of the cluster, in which only the volumes `changed` differ from the one
    /// before; nil: all may.
    func update(
        _ state: ClusterState, changed: Set<VolumeID>? = nil, outdated: Set<VolumeID>? = nil,
        namesakes: Set<VolumeID> = []
    ) {
        guard state.identity != nil else { return }
        let isSame =
            state.clusterOptions == cluster.clusterOptions
            && state.networks.hasTLS == cluster.networks.hasTLS
        var touched = isSame ? changed : nil
        cluster = state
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
        for process in desired { want(process) }
        endUnwanted(but: Set(desired.map(\.role)), touched)
        stopStrangers(state)
        tell(touched)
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

    /// Ends what belongs to no volume of this node any more, as far as `touched` says.
    private func endUnwanted(but wanted: Set<ProcessRole>, _ touched: Set<VolumeID>?) {
        let roles =
            touched.map { $0.flatMap(slots.roles) + slots.roles(of: nil) + unwanted }
            ?? Array(slots.all.keys)
        unwanted = Set(roles).subtracting(wanted)
        defer { unwanted = unwanted.filter { slots[$0] != nil } }
        for role in unwanted {
            if let volume = role.volume {
                if cluster.unreadableVolumes.contains(volume) { continue }
                // Of a volume that is gone each view is a chance to see that they have ended.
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

    /// A view that is not current may be from before the volume was started, or brought to where it
    /// is: the file of the last one is written a moment after a change, and what came since is
    /// followed one by one. What runs by what the store says now is not ended by what it once said.
    private func mayEnd(_ role: ProcessRole) -> Bool {
        if cluster.freshness == .current || slots[role]?.machine.isDown != false { return true }
        if let volume = role.volume { volumesToRecheck.insert(volume) }
        return false
    }

    /// Whether a process may start with the topology that this node knows. Some daemons would harm
    /// files with an older one: a self-heal daemon would take from the good bricks what they know
    /// against the brick that replaced another.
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
            slot.attempts = attempts
            slot.device = process.brick.map { host.place(of: $0).device } ?? ""
            slots[role] = slot
            adopt(role)
        }
        slots[role]?.desired = process
        if lacksServerQuorum(process) {
            return deliver(.want(up: false, request: process.request), to: role)
        }
        guard process.isUp || mayEnd(role) else { return }
        deliver(.want(up: process.isUp, request: process.request), to: role)
    }

    func update(_ quorum: ServerQuorum) {
        guard quorum != serverQuorum else { return }
        if quorum == .lost { log.error("server quorum lost") }
        if serverQuorum == .lost { log.notice("server quorum is back") }
        serverQuorum = quorum
        update(cluster)
    }

    func lacksServerQuorum(_ process: DesiredProcess) -> Bool {
        guard process.isUp, case .brick(_, let volume) = process.program,
            options.needsServerQuorum(volume)
        else { return false }
        return !serverQuorum.allows(isRunning: slots[process.role]?.machine.isWanted == true)
    }

    /// Ends a process, and starts another in its place.
    func restart(_ role: ProcessRole) {
        guard slots[role]?.machine.isWanted == true else { return }
        slots[role]?.isRetiring = true
        deliver(.want(up: false, request: 0), to: role)
    }

    /// Takes over a process that ran before this program did; false: there is none.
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
        // On a port that two were given the other one may answer: each is asked for its brick.
        let isAlone = known.share != nil || !takenPorts(but: role).contains(known.port)
        let listens =
            known.port == 0 || slot.desired.brick == nil
            || age > Limits.settledAfter && isAlone && host.isListening(on: known.port)
        log.info("process adopted", metadata: fields(of: role, ["pid": "\(known.pid)"]))
        deliver(.adopted(pid: known.pid, isListening: listens), to: role)
        lookForMissedSignIn(role)
        workContinuation.yield(.follow(role, process))
        return true
    }

    func fields(of role: ProcessRole, _ more: Logger.Metadata = [:]) -> Logger.Metadata {
        (slots[role]?.desired.logFields ?? [:]).merging(more) { $1 }
    }

    /// Ends processes of volumes that are gone. Only a view that is current can tell.
    private func stopStrangers(_ state: ClusterState) {
        guard state.freshness == .current, state.unreadableVolumes.isEmpty else { return }
        for (socket, process) in found where !process.isGlusterds {
            log.notice(
                "process of no volume stopped",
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
        if before != slot.machine { tell(Set(slot.desired.volumes)) }
    }

    /// Waits until no process runs on `bricks`; throws when one does not end.
    func waitForEnd(of bricks: [Brick], in volume: VolumeID) async throws {
        for _ in 0..<Limits.endPolls {
            let isRunning = bricks.contains { brick in
                // Another may be in its place already.
                guard let slot = slots[.brick(volume, index: brick.index)],
                    slot.desired.brick?.path == brick.path
                else { return false }
                return !slot.machine.isDown
            }
            if !isRunning, !endUnsupervised(bricks, in: volume) { return }
            try await host.sleep(for: .milliseconds(Limits.tickMs))
        }
        throw GD2Error(.conflict, "brick processes of the volume have not ended yet")
    }
}

import EventLoops
import Feature
import GD2Error
import GlusterModel
import Logging
import Processes
import StoreAPI
import StoreMirror
import VolumeData
import VolumeOptions

/// Starts a process and monitors it until it exits.
extension Supervisor {
    var startCommand: ProcessCommand {
        var command = command
        command.glusterdID = cluster.peers[plan.peer]?.glusterdID
        return command
    }

    func start(_ role: ProcessRole) async {
        // The desired state may have changed while the start was queued.
        guard slots[role]?.machine.isWanted == true else {
            return deliver(.spawnFailed("the start was cancelled"), to: role)
        }
        do {
            // Adopt a process that was started by a partly failed attempt, by the previous
            // gd2-brickd, or by glusterd. The scan is conditional because it takes milliseconds on
            // a busy node.
            if let slot = slots[role],
                slot.attempts > 0 || host.now < Limits.strangersAppear
                    || host.hasSocket(slot.socket),
                let process = host.running()[slot.socket]
            {
                found[slot.socket] = process
                if adopt(role) { return }
            }
            try await announce(role)
            try await closeChangelog(role)
            try await holdInterruptedWrites(role)
            let process = try await launch(role)
            let pid = process.pid
            slots[role]?.process = process
            slots[role]?.startedAt = host.now
            log.info("process started", metadata: fields(of: role, ["pid": "\(pid)"]))
            deliver(.spawned(pid: pid), to: role)
            if slots[role]?.earlySignIn == pid || process is SharedBrick {
                deliver(.signedIn, to: role)
            }
            // Only bricks sign in.
            if case .daemon = role { deliver(.signedIn, to: role) }
            await follow(role, process)
        } catch {
            log.warning(
                "failed to start process", metadata: fields(of: role, ["error": "\(error)"]))
            slots[role]?.reservation = nil
            slots[role]?.port = 0
            deliver(.spawnFailed("\(error)"), to: role)
        }
    }

    private func launch(_ role: ProcessRole) async throws -> any AttachedProcess {
        if let brick = try await startShared(role) { return brick }
        var spec = try prepareStart(role)
        if let slot = slots[role] { spec.arguments += optionArguments(of: slot.desired) }
        guard let process = host.attach(to: try await host.launch(spec)) else {
            throw ProcessError.noProcess
        }
        return process
    }

    /// The options that glusterd passes on the command line (glusterd-svc-mgmt.c; glusterd-utils.c,
    /// `glusterd_volume_start_glusterfs`).
    func optionArguments(of process: DesiredProcess) -> [String] {
        guard process.isGlusterFS else { return [] }
        let level = process.brick == nil ? options.daemonLogLevel : nil
        var arguments: [String] = options.logsLocalTime ? ["--localtime-logging"] : []
        if let level { arguments.append("--log-level=\(level)") }
        if case .brick(_, let volume) = process.program,
            volume.options["config.global-threading"] == "on"
        {
            arguments.append("--global-threading")
        }
        return arguments
    }

    /// Throws if the brick cannot run in its directory.
    func preparePlace(of brick: Brick, _ volume: Volume, _ role: ProcessRole) throws {
        let place = host.place(of: brick)
        if let problem = place.problem(volume.id) { throw GD2Error(.unavailable, problem) }
        // A reset can finish after `announce` has skipped the directory. It sets this mark before
        // it removes the problem, so the checks must be in this order.
        guard !place.isEmptyReplacement(of: volume.id) else {
            throw GD2Error(
                .unavailable, "the brick has just been reset, and is not marked for healing yet")
        }
        if let epoch = cluster.identity?.epoch,
            place.isAhead(
                of: cluster.volumes[volume.id] ?? volume, in: epoch,
                revision: cluster.volumeRevisions[volume.id])
        {
            throw GD2Error(
                .unavailable,
                "the brick has a newer configuration than the store (etcd); run glustercli "
                    + "volume recover \(volume.name)")
        }
        place.settle()
        place.note(brick.id)
        slots[role]?.device = place.device
    }

    /// A new brick must not start until the other bricks of its set have recorded that it is empty.
    private func announce(_ role: ProcessRole) async throws {
        guard let slot = slots[role], case .brick(let brick, let volume) = slot.desired.program,
            let name = cluster.peers[brick.peer]?.addresses.first
        else { return }
        let place = host.place(of: brick)
        guard place.problem(volume.id) == nil, place.isEmptyReplacement(of: volume.id)
        else { return }
        slots[role]?.attempts += 1
        try await host.announce(brick, of: volume, host: name, number: slot.attempts)
        log.notice("new brick marked for healing", metadata: fields(of: role))
        guard case .replicate = volume.topology.layout else { return }
        // AFR moves outdated directories into a hidden one, which a process creates only once per
        // brick (GlusterFS afr-self-heal-common.c, `afr_anon_inode_create`). If the brick was
        // emptied in place, such heals fail until a new process creates that directory again.
        restart(.daemon(kind: SelfHealDaemon().kind, volume.id))
    }

    private func closeChangelog(_ role: ProcessRole) async throws {
        guard case .brick(let brick, let volume)? = slots[role]?.desired.program else { return }
        let place = host.place(of: brick)
        guard let changelog = place.openChangelog, place.problem(volume.id) == nil else { return }
        if try await changelog.closeInBackground() { return }
        log.warning(
            "cannot index the brick's last changes; if the volume is geo-replicated, resync it",
            metadata: fields(of: role))
    }

    private func holdInterruptedWrites(_ role: ProcessRole) async throws {
        guard case .brick(let brick, let volume)? = slots[role]?.desired.program else { return }
        let place = host.place(of: brick)
        guard let writes = place.interruptedWrites, place.problem(volume.id) == nil else { return }
        await syncBusyFiles(among: writes, of: brick, in: volume, role)
        // A move that finished after the start might never be released.
        guard let isHeld = await blocking(within: HealLimits.examinationWait, { writes.hold() })
        else { throw GD2Error(.timedOut, "cannot update the heal index; check the brick's disk") }
        // A full disk must not keep the brick down.
        if !isHeld {
            log.warning("cannot delay the heal of interrupted writes", metadata: fields(of: role))
        }
    }

    /// A failure must not keep the brick down.
    private func syncBusyFiles(
        among writes: InterruptedWrites, of brick: Brick, in volume: Volume, _ role: ProcessRole
    ) async {
        guard BusyFiles.canAffect(brick, of: volume), slots[role]?.startsWithVolume == false,
            let ids = await blocking(
                within: HealLimits.diskWait, { writes.ids(atMost: HealLimits.busyFilesMax + 1) }),
            let reason = await sync(ids, beforeStartOf: brick, in: volume)
        else { return }
        log.notice(
            "cannot check for files that are still being written",
            metadata: fields(of: role, ["error": "\(reason)"]))
    }

    /// Returns the reason if a file may have been missed.
    private func sync(_ ids: [String], beforeStartOf brick: Brick, in volume: Volume) async
        -> String?
    {
        guard host.now >= skipsBusyFilesUntil else { return "an earlier check timed out" }
        let offline = volume.bricks(of: plan.peer).map(\.index).filter {
            slots[.brick(volume.id, index: $0)]?.process == nil
        }
        let jobs = MountedJobs(
            configuration: command.configuration,
            program: ClientProgram(host: host, runDirectory: command.configuration.runDirectory))
        let files = BusyFiles(
            ids: Array(ids.prefix(HealLimits.busyFilesMax)),
            deadlineMs: BusyFiles.nowMs + HealLimits.busyFilesMs)
        do throws(GD2Error) {
            let answer = try await jobs.run(
                BusyFiles.call.name, BusyFiles.call.encode(files),
                on: BusyFiles.mount(for: brick, of: volume, without: offline), waits: true)
            guard let answer else {
                if host.now < HealLimits.busyFilesPause {
                    skipsBusyFilesUntil = host.now + HealLimits.busyFilesPause
                }
                return "timed out"
            }
            guard try BusyFiles.call.answer(answer) else { return "an fsync failed" }
        } catch { return error.message }
        return ids == files.ids ? nil : "there are more than \(HealLimits.busyFilesMax) such files"
    }

    private func prepareStart(_ role: ProcessRole) throws -> ProcessSpec {
        guard let slot = slots[role] else { throw ProcessError.noProcess }
        slots[role]?.attempts += 1
        slots[role]?.earlySignIn = nil
        host.removeSocket(slot.socket)
        switch slot.desired.program {
        case .daemon(let daemon, let volumes):
            return startCommand.daemon(
                daemon, for: volumes, key: slot.desired.key, attempt: slot.attempts,
                port: slot.name.isEmpty ? nil : try reservePort(role))
        case .brick(let brick, let volume):
            guard let name = cluster.peers[brick.peer]?.addresses.first else {
                throw GD2Error(
                    .unavailable,
                    "this node has not loaded its own address from the store (etcd) yet")
            }
            try preparePlace(of: brick, volume, role)
            return startCommand.brick(
                brick, of: volume, host: name, port: try reservePort(role),
                tlsPort: try reserveTLSPort(role, volume))
        }
    }

    private func reservePort(_ role: ProcessRole) throws -> Int {
        let reservation = try host.reservePort(but: takenPorts(but: role), key: portKey(role))
        slots[role]?.reservation = reservation
        slots[role]?.port = reservation.port
        return reservation.port
    }

    /// Keeps a process on the same port across restarts and reboots. A GlusterFS 11 client that
    /// fails to connect to a brick's port retries that port forever (client.c,
    /// `client_rpc_notify`). Returns nil after a failed start, which the port may have caused.
    func portKey(_ role: ProcessRole, _ name: String? = nil) -> String? {
        slots[role]?.exitedWhileStarting == true ? nil : name ?? "\(role)"
    }

    /// The ports of the other processes, which may not be listening yet.
    func takenPorts(but role: ProcessRole?) -> Set<Int> {
        let others = slots.live.lazy.filter { $0.role != role }.flatMap {
            [$0.slot.port, $0.slot.tls?.port ?? 0]
        }
        return Set(others).union(found.values.flatMap { [$0.port, $0.tlsPort] }).union(
            sharedProcesses.keys.map(\.port)
        ).subtracting([0])
    }

    func follow(_ role: ProcessRole, _ process: any AttachedProcess) async {
        slots[role]?.startsWithVolume = false
        if case .brick = role { runningBricks.continuation.yield((role, process.pid)) }
        guard let how = await process.waitForExit() else { return }
        guard let slot = slots[role], slot.process?.pid == process.pid else { return }
        slots[role]?.process = nil
        slots[role]?.reservation = nil
        slots[role]?.port = 0
        slots[role]?.tls = nil
        slots[role]?.exitedWhileStarting =
            if case .starting = slot.machine.phase { true } else { false }
        let isWanted = slot.machine.isWanted
        log.log(
            level: isWanted ? .warning : .info, "process exited",
            metadata: fields(of: role, ["pid": "\(process.pid)", "status": "\(how)"]))
        let file =
            slot.shared.map { command.log(of: $0.place) } ?? slot.desired.brick.map(command.log)
        let hint = file.map { "; see \($0)" }
        deliver(.exited(how + (hint ?? "")), to: role)
    }
}

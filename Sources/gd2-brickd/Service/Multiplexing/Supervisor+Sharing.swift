import Feature
import GD2Error
import GlusterModel
import Networks
import Processes
import StoreMirror
import Volgen
import VolumeOptions

/// Assigns bricks to shared processes.
extension Supervisor {
    /// Returns nil if the brick needs its own process.
    func group(of process: DesiredProcess) -> ProcessGroup? {
        guard options.isMultiplexed, case .brick(let brick, let volume) = process.program,
            brick != volume.topology.thinArbiter?.brick,
            // With two listeners, an attached brick is reachable only through the last one.
            !(cluster.networks.hasTLS && volume.canHaveTLSPort),
            !plan.daemons.contains(where: {
                $0.needsOwnBrickProcesses && $0.isWanted(by: volume, on: plan.peer)
            })
        else { return nil }
        let group = ProcessGroup(of: volume)
        let file = VolfileID.text(of: brick, in: volume, group: group) + ".vol.new"
        return file.utf8.count <= BrickPath.componentBytesMax ? group : nil
    }

    /// gd2-rest restarts such a brick when that does not interrupt its clients.
    func needsRestart(_ slot: ProcessSlot) -> Bool {
        guard case .online = slot.machine.phase else { return false }
        return slot.shared?.place.group != group(of: slot.desired)
    }

    func restartIfNeeded(_ role: ProcessRole) {
        if let slot = slots[role], needsRestart(slot) { restart(role) }
    }

    /// Returns once the brick is serving clients, or nil if the brick needs its own process.
    func startShared(_ role: ProcessRole) async throws -> SharedBrick? {
        guard let slot = slots[role], case .brick(let brick, let volume) = slot.desired.program
        else { return nil }
        guard let group = group(of: slot.desired) else {
            host.multiplexer.link(command.log(of: brick), to: nil)
            return nil
        }
        slots[role]?.attempts += 1
        try preparePlace(of: brick, volume, role)
        let process = try processWithCapacity(
            in: group, for: volume, portKey: portKey(role, "\(group)"))
        // Set the port now, so that the firewall opens it while the brick starts.
        slots[role]?.port = process.place.port
        let id = VolfileID.text(of: brick, in: volume, group: group)
        var spec = startCommand.shared(process.place, first: brick, volfileID: id)
        spec.arguments += optionArguments(of: slot.desired)
        let start = SharedProcess.Start(
            path: brick.path, volfileID: id, spec: spec, isEncrypted: volume.encryptsAll)
        for await outcome in process.add(start) {
            host.multiplexer.link(command.log(of: brick), to: command.log(of: process.place))
            do { return try outcome.get() } catch {
                throw GD2Error(
                    error.code, "\(error.message); see \(command.log(of: process.place))")
            }
        }
        throw ProcessError.noProcess
    }

    /// Differently tuned volumes get separate processes, so that a crash under one workload spares
    /// the others. Unlike glusterd, gd2 caps the number of such processes to save memory.
    private func processWithCapacity(in group: ProcessGroup, for volume: Volume, portKey: String?)
        throws -> SharedProcess
    {
        let limit = min(options.bricksPerProcess, max(1, openFiles / Limits.filesOfABrick))
        let fitting = sharedProcesses.values.filter {
            $0.place.group == group && $0.hasCapacity(limit: limit)
        }.sorted { $0.place.port < $1.place.port }
        if let process = fitting.first(where: { serves($0, volumeLike: volume) }) { return process }
        if sharedProcesses.count >= Limits.tunedProcesses, let process = fitting.first {
            return process
        }
        let reservation = try host.reservePort(but: takenPorts(but: nil), key: portKey)
        let place = SharedProcessID(
            group: group, port: reservation.port, runDirectory: command.configuration.runDirectory)
        return keep(SharedProcess(place, reservation: reservation, host: host))
    }

    /// Includes bricks that are still starting.
    private func serves(_ process: SharedProcess, volumeLike volume: Volume) -> Bool {
        slots.all.values.contains { slot in
            guard slot.port == process.place.port, case .brick(_, let other) = slot.desired.program
            else { return false }
            return volume.isTuned(like: other)
        }
    }

    /// Attaches to a running process, or to one brick of a shared process. Returns nil if it has
    /// exited.
    func attach(to found: FoundProcess) -> (any AttachedProcess)? {
        guard let share = found.share else { return host.attach(to: found.pid) }
        let process =
            sharedProcesses[share.place]
            ?? host.attach(to: found.pid).map {
                keep(SharedProcess(share.place, adopting: $0, host: host))
            }
        return process?.brick(at: share.brick)
    }

    /// Terminates an unsupervised process or brick without affecting other bricks.
    func terminate(_ found: FoundProcess) {
        if found.share == nil {
            host.terminate(found.pid)
        } else {
            attach(to: found)?.send(.terminate)
        }
    }

    /// Needed only for multiplexed bricks, because the kernel reports the exit of a process.
    func signedOut(_ name: String) {
        for (_, slot) in slots.live where slot.name == name {
            if let brick = slot.desired.brick { slot.shared?.check(brick.path) }
        }
    }

    func follow(_ process: SharedProcess) async {
        await process.run()
        sharedProcesses[process.place] = nil
    }

    private func keep(_ process: SharedProcess) -> SharedProcess {
        sharedProcesses[process.place] = process
        workContinuation.yield(.followShared(process))
        return process
    }
}

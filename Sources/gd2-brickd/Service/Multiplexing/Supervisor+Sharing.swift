import Feature
import GD2Error
import GlusterModel
import Networks
import Processes
import StoreMirror
import Volgen
import VolumeOptions

/// Which bricks share a process.
extension Supervisor {
    /// Nil: it needs a process of its own.
    func group(of process: DesiredProcess) -> ProcessGroup? {
        guard options.isMultiplexed, case .brick(let brick, let volume) = process.program,
            brick != volume.topology.thinArbiter?.brick,
            // An attached brick is only below the last of two listeners.
            !(cluster.networks.hasTLS && volume.canHaveTLSPort),
            !plan.daemons.contains(where: {
                $0.needsOwnBrickProcesses && $0.isWanted(by: volume, on: plan.peer)
            })
        else { return nil }
        let group = ProcessGroup(of: volume)
        let file = VolfileID.text(of: brick, in: volume, group: group) + ".vol.new"
        return file.utf8.count <= BrickPath.componentBytesMax ? group : nil
    }

    /// gd2-rest restarts such a brick when its clients can do without it.
    func needsRestart(_ slot: ProcessSlot) -> Bool {
        guard case .online = slot.machine.phase else { return false }
        return slot.shared?.place.group != group(of: slot.desired)
    }

    func restartIfNeeded(_ role: ProcessRole) {
        if let slot = slots[role], needsRestart(slot) { restart(role) }
    }

    /// Returns when the brick serves clients. Nil: it needs a process of its own.
    func startShared(_ role: ProcessRole) async throws -> SharedBrick? {
        guard let slot = slots[role], case .brick(let brick, let volume) = slot.desired.program,
            let group = group(of: slot.desired)
        else { return nil }
        slots[role]?.attempts += 1
        try preparePlace(of: brick, volume, role)
        let process = try processWithRoom(in: group, portKey: portKey(role, "\(group)"))
        // The firewall opens it meanwhile.
        slots[role]?.port = process.place.port
        let id = VolfileID.text(of: brick, in: volume, group: group)
        var spec = startCommand.shared(process.place, first: brick, volfileID: id)
        spec.arguments += logArguments(of: slot.desired)
        for await outcome in process.add(
            SharedProcess.Start(path: brick.path, volfileID: id, spec: spec))
        {
            do { return try outcome.get() } catch {
                throw GD2Error(
                    error.code, "\(error.message): see \(command.log(of: process.place))")
            }
        }
        throw ProcessError.noProcess
    }

    private func processWithRoom(in group: ProcessGroup, portKey: String?) throws -> SharedProcess {
        let limit = min(options.bricksPerProcess, max(1, openFiles / Limits.filesOfABrick))
        let fitting = sharedProcesses.values.filter {
            $0.place.group == group && $0.hasRoom(limit: limit)
        }
        if let process = fitting.min(by: { $0.place.port < $1.place.port }) { return process }
        let reservation = try host.reservePort(but: takenPorts(but: nil), key: portKey)
        let place = SharedPlace(
            group: group, port: reservation.port, runDirectory: command.configuration.runDirectory)
        return keep(SharedProcess(place, reservation: reservation, host: host))
    }

    /// What was found running, or its part of a shared process. Nil: it has ended.
    func attach(to found: FoundProcess) -> (any AttachedProcess)? {
        guard let share = found.share else { return host.attach(to: found.pid) }
        let process =
            sharedProcesses[share.place]
            ?? host.attach(to: found.pid).map {
                keep(SharedProcess(share.place, adopting: $0, host: host))
            }
        return process?.brick(at: share.brick)
    }

    /// Ends what nobody follows, and no other brick with it.
    func terminate(_ found: FoundProcess) {
        if found.share == nil {
            host.terminate(found.pid)
        } else {
            attach(to: found)?.send(.terminate)
        }
    }

    /// Of a process of its own, the kernel reports the end.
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

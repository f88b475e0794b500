import GD2Error
import GlusterModel
import Logging
import NIOCore

/// Delays the heal of a brick's ``InterruptedWrites`` until its clients have reconnected.
extension Supervisor {
    func holdInterruptedWrites(_ role: ProcessRole) async throws {
        guard case .brick(let brick, let volume)? = slots[role]?.desired.program else { return }
        let place = host.place(of: brick)
        guard let writes = place.interruptedWrites, place.problem(volume.id) == nil else { return }
        let wait = HealLimits.examinationWait
        // A move that finished after the start would never be released.
        guard let isHeld = await HealHandlers.read(brick.path, within: wait, { writes.hold() })
        else { throw GD2Error(.timedOut, "cannot update the heal index; check the brick's disk") }
        // A full disk must not keep the brick down.
        if !isHeld {
            log.warning("cannot delay the heal of interrupted writes", metadata: fields(of: role))
        }
    }

    /// Also called for an adopted brick, because the previous gd2-brickd may have left entries.
    func scheduleRelease(_ role: ProcessRole, _ pid: Int32) {
        guard let brick = slots[role]?.desired.brick,
            let writes = host.place(of: brick).interruptedWrites, writes.isHeld
        else { return }
        workContinuation.yield(.release(role, pid, writes))
    }

    func release(_ writes: InterruptedWrites, of role: ProcessRole, _ pid: Int32) async {
        while (try? await host.sleep(for: .seconds(1))) != nil, slots[role]?.machine.pid == pid {
            guard case .online(_, let since)? = slots[role]?.machine.phase,
                host.now - since >= HealLimits.reconnection
            else { continue }
            if await HealHandlers.read(writes.brick, { writes.release() }) == true {
                if let volume = role.volume { releasedWrites.continuation.yield(volume) }
                return
            }
        }
    }
}

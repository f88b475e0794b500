import GlusterModel
import Networks
import StoreMirror

/// Tracks when a brick is ready for plaintext clients and, if networks require it, TLS clients.
extension Supervisor {
    func signedIn(_ name: String, pid: Int32) {
        for (role, slot) in slots.live where slot.name == name && !name.isEmpty {
            if case .spawning = slot.machine.phase { slots[role]?.earlySignIn = pid }
            // glusterfsd -N is the process itself, so its pid is the one that we started.
            guard slot.machine.pid == pid else { continue }
            slots[role]?.reservation = nil
            deliver(.signedIn, to: role)
        }
    }

    /// A brick may have signed in while gd2-pmap was down, or before gd2-brickd started.
    func detectMissedSignIn(_ role: ProcessRole) {
        guard let slot = slots[role], slot.port > 0, !slot.isProbed, let process = slot.process
        else { return }
        if case .starting = slot.machine.phase {
            guard host.now - slot.startedAt > Limits.signInMissedAfter else { return }
        } else if !slot.isTLSWaiting {
            return
        }
        slots[role]?.isProbed = true
        workContinuation.yield(.probe(role, process))
    }

    func probe(_ role: ProcessRole, _ process: any AttachedProcess) async {
        guard let slot = slots[role], case .brick(let brick, let volume) = slot.desired.program
        else { return }
        if slot.isTLSWaiting { return await openTLS(role, process, brick, volume) }
        let serves = await host.isReady(brick.path, on: slot.port, isEncrypted: volume.encryptsAll)
        slots[role]?.isProbed = false
        guard serves, slots[role]?.process?.pid == process.pid else { return }
        slots[role]?.reservation = nil
        deliver(.signedIn, to: role)
    }

    /// Reserves the TLS port of a brick that is about to start. Returns nil if it needs none.
    func reserveTLSPort(_ role: ProcessRole, _ volume: Volume) throws -> Int? {
        slots[role]?.tls = nil
        guard cluster.networks.hasTLS, volume.canHaveTLSPort, let own = slots[role]?.port
        else { return nil }
        let reservation = try host.reservePort(
            but: takenPorts(but: role).union([own]), key: portKey(role, "TLS of \(role)"))
        slots[role]?.tls = TLSPort(port: reservation.port, reservation: reservation)
        return reservation.port
    }

    func openTLS(
        _ role: ProcessRole, _ process: any AttachedProcess, _ brick: Brick, _ volume: Volume
    ) async {
        guard let port = slots[role]?.port else { return }
        let isIn = await host.signIn(to: brick.path, of: volume, on: port)
        if !isIn { try? await host.sleep(for: Limits.signInMissedAfter) }
        slots[role]?.isProbed = false
        guard isIn, slots[role]?.process?.pid == process.pid else { return }
        slots[role]?.tls?.reservation = nil
        slots[role]?.tls?.isOpen = true
        notifyWatchers([volume.id])
    }
}

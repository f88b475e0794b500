import Claims
import EventLoops
import Logging

extension VolumeDriver {
    /// Returns the mount point. Waits for a volume that is unavailable, as at boot.
    func mount(_ name: String, id: String) async throws -> String {
        try await gate.run(name) {
            let deadline = clock.now() + .seconds(configuration.mountWaitSeconds)
            while true {
                do { return try await mountOnce(name, id: id) } catch {
                    let isFinal = ClaimError(error).isFinal
                    guard !isFinal, clock.now() < deadline else {
                        if !isFinal { try update(name) { $0.isAwaited = true } }
                        throw error
                    }
                }
                try await clock.sleep(Limits.mountPause)
            }
        }
    }

    /// `isUndelivered`: the runtime gave up before the mount succeeded, so it will not unmount.
    func unmount(_ name: String, id: String, isUndelivered: Bool = false) async throws {
        try await gate.run(name) {
            try update(name) { use in
                if let index = use.mounts.firstIndex(of: id) { use.mounts.remove(at: index) }
                if isUndelivered { use.isAwaited = true }
            }
            if try !isMounted(name) { try await vacate(name) }
        }
    }

    /// Removes the mark of a host that is gone, or the mounts of this host after a runtime crashed.
    func release(_ name: String, from host: String) async throws {
        try await gate.run(name) {
            let isLocal = UseMarks.isHost(marks.host, named: host)
            if isLocal {
                try update(name) { $0.mounts = [] }
                try await vacate(name)
            }
            let volume = try await require(name)
            let count = try await mounter.withDirectory(of: source(volume)) { [marks] in
                try marks.unmark($0, hostName: host)
            }
            guard isLocal || count > 0 else {
                throw ClaimError(.notFound, "it is not in use on \(host)")
            }
        }
    }

    /// Finishes work that was deferred while a volume was unavailable or full. Marks from before a
    /// reboot are cleared only if `clearsOldMarks`. Returns false if work remains.
    func catchUp(clearsOldMarks: Bool) async -> Bool {
        guard let used = try? uses.names(), let all = clearsOldMarks ? try? known.names() : []
        else { return false }
        return await withTaskGroup(of: Bool.self) { group in
            for name in Set(used + all) {
                group.addTask {
                    let done: Void? = try? await gate.runIfFree(name) {
                        try await catchUp(name, clearsOldMark: clearsOldMarks)
                    }
                    return done != nil
                }
            }
            return await group.reduce(true) { $0 && $1 }
        }
    }

    private func catchUp(_ name: String, clearsOldMark: Bool) async throws {
        let use = try uses.get(name)
        if use?.isAwaited == true {
            do {
                try await checkAvailable(name, require(name))
                try await resume(name)
                log.notice("starting waiting containers", metadata: ["volume": "\(name)"])
            } catch  where ClaimError(error).isFinal {}
            try update(name) { $0.isAwaited = false }
        } else if use?.mounts.isEmpty == false {
            guard use?.needsMark == true || use?.markedAs != marks.host else { return }
            let volume = try await require(name)
            if !volume.isExisting { try await mark(name, volume) }
        } else if try use != nil || (clearsOldMark && known.get(name)?.mayBeMarked == true) {
            try await vacate(name, throwsIfMarked: true)
        }
    }

    private func mountOnce(_ name: String, id: String) async throws -> String {
        let volume = try await confirm(name)
        guard !volume.isHalfRemoved else {
            throw ClaimError(
                .refused,
                "an earlier attempt to remove the volume was interrupted; "
                    + "to finish removing it, run docker volume rm \(name)")
        }
        let (target, isFirst) = (mountPoint(name), try !isMounted(name))
        // The record comes first, so that `catchUp` finds whatever a kill leaves behind.
        try update(name) { _ in }
        do {
            if isFirst { try await mounter.unpublish(target) }
            try await mounter.publish(source(volume), at: target, flags: [])
            if isFirst, !volume.isExisting { try await mark(name, volume) }
            if !isFirst { try await checkAvailable(name, volume) }
        } catch {
            if isFirst { try? await mounter.unpublish(target) }
            throw error
        }
        try update(name) { $0.mounts.append(id) }
        return target
    }

    private func checkAvailable(_ name: String, _ volume: KnownVolume) async throws {
        try await mounter.checkPublishable(source(volume), at: mountPoint(name))
    }

    private func mark(_ name: String, _ volume: KnownVolume) async throws {
        var marked = volume
        marked.mayBeMarked = true
        if marked != volume { try known.set(name, marked) }
        var isMarked = true
        do {
            try await writing(to: source(volume)) { [marks, nowSeconds] in
                try marks.mark($0, nowSeconds: nowSeconds)
            }
        } catch  where UseMarks.isUnwritable(error) {
            // The files must remain accessible, and a removal fails for the same reason.
            isMarked = false
        }
        try update(name) { use in
            use.needsMark = !isMarked
            use.markedAs = marks.host
        }
    }

    /// Unmounts an unused volume and removes this host's mark. If the volume is unavailable, the
    /// record of its use stays, and `catchUp` removes the mark later.
    private func vacate(_ name: String, throwsIfMarked: Bool = false) async throws {
        var failure: (any Error)?
        do { try await unmark(name) } catch { failure = error }
        try await mounter.unpublish(mountPoint(name))
        if let failure, throwsIfMarked { throw failure }
        if failure == nil, try uses.get(name)?.isAwaited != true { try uses.set(name, nil) }
    }

    private func unmark(_ name: String) async throws {
        guard var volume = try known.get(name), volume.mayBeMarked else { return }
        do {
            try await mounter.withDirectory(of: source(volume)) { [marks] in try marks.unmark($0) }
        } catch  where ClaimError(error).kind != .notFound {
            // A volume that was deleted cannot be mounted either. `require` then drops its record.
            _ = try? await require(name)
            if try known.get(name)?.mayBeMarked == true { throw error }
            return
        } catch {}
        volume.mayBeMarked = false
        try known.set(name, volume)
    }

    private func update(_ name: String, _ change: (inout VolumeUse) -> Void) throws {
        var use = try uses.get(name) ?? VolumeUse()
        change(&use)
        try uses.set(name, use)
    }
}

package import EventLoops
import Logging
import Synchronization

extension Mounter {
    /// Replaces dead clients and unmounts unused ones, until the task is cancelled. `afterPass`
    /// runs the plugin's own periodic work.
    package func maintain(clock: ServiceClock = .system, afterPass: () async -> Void = {}) async {
        // An earlier run may have been killed between two steps.
        var checksAll = true
        repeat {
            checksAll = await !repair(checksAll: checksAll)
            await afterPass()
        } while (try? await clock.sleep(Limits.repairPeriod)) != nil
    }

    /// Returns false if work remains. Without `checksAll`, the mount table is read only for clients
    /// that have died, become idle or looked up a claim.
    func repair(checksAll: Bool) async -> Bool {
        let idle = uses.withLock { uses in
            let lingering = uses.filter { $0.value.periodsLeft > 0 }.keys
            for key in lingering { uses[key]?.periodsLeft -= 1 }
            return Set(lingering.filter { uses[$0]?.periodsLeft == 0 })
        }
        let found = try? await change("the clients") { clients in
            try clients.all().map { (client: $0, isRunning: try clients.host.isRunning($0)) }
        }
        guard let found else { return false }
        let current = found.map { $0.client }
        do { try await change("the logs") { try $0.limitLogs(current: current) } } catch {
            log.warning("cannot limit client logs", metadata: ["error": "\(error)"])
        }
        let suspects = suspectVolumes.withLock { volumes -> Set<String> in
            defer { volumes = [] }
            return volumes
        }
        let due = found.filter { (client: MountClient, isRunning: Bool) -> Bool in
            checksAll || !isRunning || idle.contains(client.source.clientKey)
                || suspects.contains(client.source.volume)
        }
        return await withTaskGroup(of: Bool.self) { group in
            for (client, isRunning) in due {
                group.addTask { await self.repair(client, isRunning: isRunning) }
            }
            return await group.reduce(true) { $0 && $1 }
        }
    }

    /// Runs `body` with a running client, and unmounts the client afterwards unless it is in use.
    func withClient<Value>(_ source: MountSource, _ body: (MountClient) async throws -> Value)
        async throws -> Value
    {
        let key = source.clientKey
        uses.withLock { $0[key, default: Use()].count += 1 }
        let result: Result<Value, any Error>
        do {
            result = .success(try await body(keys.run(key) { try await running(source) }))
        } catch {
            result = .failure(error)
        }
        // After a failure, the next operation checks the mount table.
        let hasFailed = (try? result.get()) == nil
        uses.withLock { uses in
            uses[key]?.count -= 1
            uses[key]?.periodsLeft = source.lingers ? Limits.idlePeriods : 0
            if hasFailed { uses[key]?.client = nil }
        }
        if !source.lingers, (try? await release(key)) == nil {
            uses.withLock { $0[key, default: Use()].periodsLeft = 1 }
        }
        return try result.get()
    }

    /// Like ``withClient(_:_:)``, but skips disconnected clients that containers keep mounted.
    ///
    /// Their volume may have been deleted, and a client never connects to a new volume with the
    /// same name (client-handshake.c, `client_setvolume_cbk`). Only some handles have an ID.
    func withConnectedClient<Value>(
        _ source: MountSource, _ body: (MountClient) async throws -> Value
    ) async throws -> Value {
        var source = source
        while true {
            do { return try await withClient(source, body) } catch {
                guard ClaimError(error).isDisconnected, source.volumeID == nil else { throw error }
                let key = source.clientKey
                let isBound = try await change(key) { clients -> Bool in
                    let table = try clients.host.table()
                    return try clients.all(key: key).contains { !table.binds(of: $0).isEmpty }
                }
                // A new client has no bind mounts, so its failure ends the loop.
                guard isBound else { throw error }
                source.generation = (source.generation ?? 0) + 1
            }
        }
    }

    /// Unmounts the clients with this key that nothing uses.
    func release(_ key: String) async throws {
        try await keys.run(key) {
            let isUnused = uses.withLock { uses in
                guard uses[key]?.count ?? 0 == 0, uses[key]?.periodsLeft ?? 0 == 0 else {
                    return false
                }
                uses[key] = nil
                return true
            }
            try await change(key) { clients in
                let table = try clients.host.table()
                for client in try clients.all(key: key) {
                    if !table.binds(of: client).isEmpty {
                        // An older version may have started the client.
                        try clients.anchor(client, table)
                        continue
                    }
                    let isDead = try !clients.isAlive(client, table)
                    if isUnused || isDead { try clients.remove(client, keepsLog: isDead) }
                }
            }
        }
    }

    /// Waits until the client behind `target` has recorded the sizes of the shards that it wrote.
    ///
    /// close(2) flushes only the first shard (shard.c, `shard_flush`). cluster/ec records the size
    /// of each other shard when its eager lock expires, and a client exits without waiting for
    /// that.
    func flush(_ target: String) async throws {
        let client = try await change(target) { clients -> MountClient? in
            let table = try clients.host.table()
            return try table[target].flatMap { try clients.client(of: $0, table) }
        }
        guard let client else { return }
        // A client that is dead or disconnected cannot flush, and a timeout has waited long enough.
        let xlators = try? await BlockingWork.run(on: target, within: Limits.flushTime) {
            [host] () -> [String] in
            let root = try host.open(client.point, label: target)
            return try root.child(Mounter.graphPath.bytes)?.names().map(\.text) ?? []
        }
        try Task.checkCancellation()
        guard let xlators, xlators.contains(where: { $0.hasSuffix("-shard") }),
            xlators.contains(where: { $0.contains("-disperse-") })
        else { return }
        try await clock.sleep(Limits.flushTime)
    }

    private func running(_ source: MountSource) async throws -> MountClient {
        let key = source.clientKey
        if let known = uses.withLock({ $0[key]?.client }), try host.isRunning(known) {
            return known
        }
        guard !source.servers.isEmpty else {
            throw ClaimError(
                .invalid, "cannot mount volume \(source.volume): no servers are specified")
        }
        let (client, isNew) = try await change(key) { clients in
            let table = try clients.host.table()
            let alive = try clients.all(key: key).first { try clients.isAlive($0, table) }
            return (try alive ?? clients.add(source), alive == nil)
        }
        if isNew {
            do { try await host.start(client) } catch {
                try await change(key) { try $0.remove(client, keepsLog: false) }
                throw error
            }
        }
        uses.withLock { $0[key]?.client = client }
        return client
    }

    private func repair(_ client: MountClient, isRunning: Bool) async -> Bool {
        do {
            let binds = try await table().binds(of: client)
            var failure: (any Error)?
            for bind in binds {
                // A deleted claim must not keep the other claims of its pool from being repaired.
                do {
                    if isRunning {
                        try await replaceIfStale(bind.point)
                    } else {
                        try await rebind(bind, of: client)
                    }
                } catch { failure = error }
            }
            if let failure { throw failure }
            try await release(client.source.clientKey)
            return true
        } catch {
            guard !Task.isCancelled else { return false }
            log.warning(
                "cannot repair mount",
                metadata: ["volume": "\(client.source.volume)", "error": "\(error)"])
            return false
        }
    }

    /// A container that is running keeps the dead mount until it restarts.
    private func rebind(_ entry: MountTable.Entry, of dead: MountClient) async throws {
        try await targets.run(entry.point) {
            guard try await table()[entry.point] == entry, try !host.isRunning(dead) else { return }
            try await bindAgain(entry, of: dead)
            log.notice(
                "dead mount replaced",
                metadata: [
                    "volume": "\(dead.source.volume)", "path": "\(entry.point)",
                    "log": "\(dead.logFile)",
                ])
        }
    }
}

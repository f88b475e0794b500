import EventLoops
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror
import StoreSchema

/// Writes this node's volume reports to `reported/<peer>/volumes/…` when they differ from the
/// stored ones. Converged and failed states are written immediately, because requests wait for
/// them. Transitional states (a starting brick, a deleted or never-started volume) are written only
/// if they persist, because each write is a store commit that goes to every node.
struct Reporter: Service {
    let store: any KeyValueStore
    let mirror: StoreMirror
    let supervisor: Supervisor
    let gates: FeatureGates
    let log: Logger

    /// Tracks which stored reports still need to be compared with this node's reports.
    private struct Progress {
        /// The last view whose records were compared.
        var view: UInt64 = 0
        /// Volumes whose stored record differed from this node's report. Nil means that any may.
        var open: Set<VolumeID>?
    }

    private struct Change {
        var volume: VolumeID
        var operation: StoreAPI.Operation
        var passes: Bool
        /// The event that describes the change, written in the same transaction.
        var event: StoreAPI.Operation?
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            let (wakes, waker) = AsyncStream.makeStream(
                of: Void.self, bufferingPolicy: .bufferingNewest(1))
            await withDiscardingTaskGroup { group in
                group.addTask { for await _ in await supervisor.changes() { waker.yield() } }
                var progress = Progress()
                var passingSince: ContinuousClock.Instant?
                for await _ in wakes {
                    let isDue = passingSince.map { .now - $0 >= Limits.reportPassing } ?? false
                    let done = await write(whatPasses: isDue, &progress)
                    if done.isComplete { passingSince = nil }
                    if !done.isComplete, passingSince == nil {
                        passingSince = .now
                        group.addTask {
                            try? await Task.sleep(for: Limits.reportPassing)
                            waker.yield()
                        }
                    }
                    guard done.hasWritten else { continue }
                    let pause = Duration.milliseconds(Limits.reportPauseMs)
                    do { try await Task.sleep(for: pause) } catch { break }
                }
                group.cancelAll()
            }
        }
    }

    /// Retries until the write succeeds.
    private func write(
        whatPasses: Bool, _ progress: inout Progress
    ) async -> (hasWritten: Bool, isComplete: Bool) {
        while !Task.isCancelled {
            do {
                let view = mirror.view
                guard let identity = view.identity else { return (false, true) }
                let changes = try await changes(view, identity, whatPasses, &progress)
                let due = changes.filter { whatPasses || !$0.passes }
                for start in stride(from: 0, to: due.count, by: Limits.reportsAtOnce) {
                    let end = min(start + Limits.reportsAtOnce, due.count)
                    let result = try await store.txn(
                        if: [],
                        then: due[start..<end].flatMap { change in
                            [change.operation] + (change.event.map { [$0] } ?? [])
                        })
                    // The next comparison must see this write.
                    _ = try? await mirror.wait(for: result.revision, timeout: .seconds(1))
                }
                return (!due.isEmpty, due.count == progress.open?.count)
            } catch {
                log.debug("failed to write report", metadata: ["error": "\(error)"])
            }
            do { try await Task.sleep(for: .milliseconds(Limits.reportRetryMs)) } catch { break }
        }
        return (false, true)
    }

    /// Returns the reports that differ from the store. Compares only those that changed in the view
    /// or on this node, or that differed before.
    private func changes(
        _ view: MirrorView, _ identity: StoreIdentity, _ whatPasses: Bool,
        _ progress: inout Progress
    ) async throws -> [Change] {
        let prefix = identity.keys.reported(by: identity.peer) + "volumes/"
        let affected = view.keysChanged(since: progress.view).map { keys in
            keys.compactMap { Self.volume(of: $0, prefix) }
        }
        let also = progress.open.flatMap { open in affected.map(open.union) }
        let latest = await supervisor.newReports(also: also)
        // Reports that are not written now are compared again next time.
        progress = Progress(
            view: view.number, open: latest.isAll ? nil : Set(latest.reports.keys))
        var (changes, later) = ([Change](), [VolumeID]())
        for (volume, report) in latest.reports {
            let key = prefix + volume.description
            // At startup there may be thousands of these, and they must not delay other reports.
            if latest.isAll, latest.states[volume] == .created {
                // The volume has no processes, so the report from an earlier run is still valid.
                if let report, view.values[key]?.modRevision ?? 0 > report.headRevision { continue }
                guard whatPasses else {
                    later.append(volume)
                    continue
                }
            }
            let stored = view.values[key]?.value
            if let report {
                let bytes = try RecordCoding.encode(report)
                guard stored != bytes else { continue }
                var change = Change(
                    volume: volume, operation: .put(key: key, value: bytes),
                    passes: report.passes(of: latest.states[volume]))
                if latest.states[volume] == .started {
                    change.event = try await event(stored, report, view, identity)
                }
                changes.append(change)
            } else if stored != nil {
                changes.append(Change(volume: volume, operation: .delete(key: key), passes: true))
            }
        }
        if latest.isAll {
            for value in view.values.below(prefix) {
                guard let volume = Self.volume(of: value.key, prefix),
                    latest.reports[volume] == nil
                else { continue }
                changes.append(
                    Change(
                        volume: volume, operation: .delete(key: value.key), passes: true))
            }
        }
        progress.open = Set(changes.map(\.volume) + later)
        return changes
    }

    private func event(
        _ stored: [UInt8]?, _ report: VolumeReport, _ view: MirrorView, _ identity: StoreIdentity
    ) async throws -> StoreAPI.Operation? {
        guard gates.isOpen(.events, at: view.values[identity.keys.schemaVersion]), let stored,
            let old = try? RecordCoding.decode(VolumeReport.self, from: stored),
            case let cluster = await supervisor.cluster,
            let name = cluster.volumes[report.volume]?.name
        else { return nil }
        let node = cluster.peers[identity.peer]?.name ?? "\(identity.peer)"
        let events = BrickEvents(volume: name, node: node, old: old, new: report).all
        guard !events.isEmpty else { return nil }
        return try identity.keys.putting(
            StoredEvents(
                atMs: ServiceClock.system.unixMs(),
                events: Array(events.prefix(Limits.eventsAtOnce))), by: identity.peer)
    }

    private static func volume(of key: String, _ prefix: String) -> VolumeID? {
        guard key.utf8.starts(with: prefix.utf8) else { return nil }
        return VolumeID(String(key.dropFirst(prefix.count)))
    }
}

extension VolumeReport {
    /// Whether no request waits for this report, because the state is transitional or the volume
    /// was never started.
    func passes(of state: VolumeState?) -> Bool {
        state == .created || !converged && !bricks.contains { $0.phase == .failed }
    }
}

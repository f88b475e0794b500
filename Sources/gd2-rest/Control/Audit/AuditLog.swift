import GD2Error
import Logging
import RESTAPI
import ServiceLifecycle
import StoreAPI
import StoreMirror
import StoreSchema
import Synchronization
import Transaction

/// Writes audit records. The initial version of a record is part of the change's own write
/// (``ChangeRequest/audit``) or precedes it (``begin(_:)``). Results are written in the background.
final class AuditLog: Service {
    private let jobs: JobPresenter
    private let gates: FeatureGates
    private let log: Logger
    /// Records that are not in the store yet, by position.
    private let waiting = Mutex<[String: AuditInfo]>([:])
    private let wakes = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let running = AsyncStream.makeStream(
        of: AuditEntry.self, bufferingPolicy: .bufferingNewest(Limits.auditWaiting))

    init(jobs: JobPresenter, gates: FeatureGates, log: Logger) {
        self.jobs = jobs
        self.gates = gates
        self.log = log
    }

    /// Nil while older nodes would refuse audit records.
    var keys: StoreKeys? {
        let view = jobs.mirror.view
        guard let keys = view.identity?.keys else { return nil }
        return gates.isOpen(.events, at: view.values[keys.schemaVersion]) ? keys : nil
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.writeForEver() }
                for await entry in self.running.stream {
                    group.addTask { await self.waitForJob(of: entry) }
                }
            }
        }
        _ = await firstAnswer(within: Limits.auditDrainTime) { try? await self.writeWaiting() }
    }

    /// Stores `record` before its change starts. If the store is unavailable, the record is only
    /// queued, because the change may be the one that repairs the store.
    func begin(_ record: AuditInfo) async {
        guard let keys, jobs.mirror.view.freshness == .current else { return add(record) }
        let result: TxnResult? = await firstAnswer(within: Limits.auditBeginWait) {
            [store = jobs.store] in
            // A write that arrives late must not replace the result.
            try? await store.txn(
                if: [.createRevision(key: keys.audit + record.position, equals: 0)],
                then: [record.put(keys)])
        }
        if result == nil { add(record) }
    }

    /// Queues `record`, replacing any earlier version of it.
    func add(_ record: AuditInfo) {
        guard keys != nil else { return }
        let fits = waiting.withLock { waiting in
            guard waiting.count < Limits.auditWaiting || waiting[record.position] != nil else {
                return false
            }
            waiting[record.position] = record
            return true
        }
        if !fits {
            log.error("audit queue full, record dropped", metadata: ["path": "\(record.path)"])
        }
        wakes.continuation.yield()
    }

    func end(_ entry: AuditEntry, _ failure: GD2Error?) {
        var entry = entry
        entry.end(failure, jobs.cluster.current, jobs.mirror.view)
        add(entry.record)
    }

    /// Completes the record when its job finishes. Use this if the response was sent before then.
    func endWithJob(_ entry: AuditEntry) { running.continuation.yield(entry) }

    /// Returns the records, newest first. They are decoded lazily.
    func records() async throws -> some Sequence<AuditInfo> {
        let own = waiting.withLock { $0 }
        var stored: [String: [UInt8]] = [:]
        if let keys { stored = try await jobs.store.records(below: keys.audit) }
        return Set(stored.keys).union(own.keys).sorted(by: >).lazy.compactMap { [stored] position in
            own[position]
                ?? stored[position].flatMap { try? RecordCoding.decode(AuditInfo.self, from: $0) }
        }
    }

    /// Returns the records that exceed the retention limits. `records` must be sorted newest first.
    static func surplus(of records: some Sequence<AuditInfo>) -> [AuditInfo] {
        var counts: [AuditInfo.Result: Int] = [:]
        return records.filter { record in
            counts[record.result, default: 0] += 1
            return counts[record.result, default: 0]
                > (record.result == .done ? Limits.auditKept : Limits.auditOthersKept)
        }
    }

    private func waitForJob(of entry: AuditEntry) async {
        // A repeated request gets the original request's job and has none of its own.
        guard (try? await jobs.stored(entry.job)) != nil,
            let job = try? await jobs.ended(entry.job, within: Limits.auditJobWait)
        else { return }
        end(entry, job.error.map { GD2Error($0) })
    }

    private func writeForEver() async {
        for await _ in wakes.stream {
            do { try await writeWaiting() } catch {
                log.debug("failed to write audit records", metadata: ["error": "\(error)"])
                guard (try? await Task.sleep(for: Limits.auditRetry)) != nil else { return }
                wakes.continuation.yield()
            }
        }
    }

    private func writeWaiting() async throws {
        while let keys {
            let batch = waiting.withLock { Array($0.values.prefix(Limits.auditAtOnce)) }
            if batch.isEmpty { return }
            _ = try await jobs.store.txn(if: [], then: batch.map { try $0.put(keys) })
            waiting.withLock { waiting in
                for record in batch where waiting[record.position] == record {
                    waiting[record.position] = nil
                }
            }
            // Trim at random, because a counter would be per node and would reset at every restart.
            if Int.random(in: 0..<Limits.auditTrimOdds) < batch.count { try await trim(keys) }
        }
    }

    private func trim(_ keys: StoreKeys) async throws {
        let old = Self.surplus(of: try await records())
        for start in stride(from: 0, to: old.count, by: StoreAPI.Limits.txnOperationsMax) {
            let part = old.dropFirst(start).prefix(StoreAPI.Limits.txnOperationsMax)
            _ = try await jobs.store.txn(
                if: [], then: part.map { .delete(key: keys.audit + $0.position) })
        }
    }
}

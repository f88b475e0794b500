import EtcdAPI
import GD2Error
import GRPCCore
import Logging
import Metrics
import ServiceLifecycle
import StoreAPI
import SwiftProtobuf

/// Monitors etcd's health and size, raises an alarm before it is full, and reclaims space when it
/// is.
struct SpaceController: Service {
    let etcd: EtcdConnection
    let state: StoreState
    let quotaBytes: Int
    let log: Logger
    /// Whether this node runs an etcd member. If not, there is nothing to monitor.
    let runsMember: @Sendable () async -> Bool

    private let used = Gauge(label: "gd2_etcd_database_bytes")
    private let up = Gauge(label: "gd2_etcd_up")
    private var quota: UInt64 { UInt64(quotaBytes) }

    init(
        etcd: EtcdConnection, state: StoreState, quotaBytes: Int, log: Logger,
        runsMember: @escaping @Sendable () async -> Bool
    ) {
        self.runsMember = runsMember
        self.etcd = etcd
        self.state = state
        self.quotaBytes = quotaBytes
        self.log = log
    }

    func run() async throws { await cancelWhenGracefulShutdown { await watch() } }

    private func watch() async {
        var reclaimed: ContinuousClock.Instant?
        var compacted: Int64 = 0
        while !Task.isCancelled {
            var pause = Limits.healthEverySeconds
            guard await runsMember() else {
                do { try await Task.sleep(for: .seconds(pause)) } catch { return }
                continue
            }
            do {
                let status = try await etcd.maintenance.status(
                    .init(), options: EtcdConnection.options)
                guard status.leader != 0 else {
                    throw RPCError(code: .unavailable, message: "no leader")
                }
                let isFull = recordSize(at: status)
                up.record(1)
                if let revision = Self.compaction(at: status, after: compacted) {
                    compacted = revision
                    // Fails if etcd has already compacted past this revision.
                    _ = try? await etcd.kv.compact(
                        .with { $0.revision = revision }, options: EtcdConnection.options)
                }
                // etcd blocks all requests while it defragments, so limit how often that happens.
                if isFull, reclaimed.map({ .now - $0 > Limits.reclaimEvery }) ?? true {
                    reclaimed = .now
                    try await reclaim()
                }
            } catch let error as GD2Error {
                log.error("store full", metadata: ["error": "\(error.message)"])
            } catch {
                up.record(0)
                pause = Limits.healthRetrySeconds
            }
            do { try await Task.sleep(for: .seconds(pause)) } catch { return }
        }
    }

    /// The revision up to which the leader should compact now. etcd compacts only every five
    /// minutes (api/v3compactor/revision.go), and its file never shrinks after a busy period.
    static func compaction(at status: Etcdserverpb_StatusResponse, after last: Int64) -> Int64? {
        let revision = status.header.revision - EtcdArguments.retainedRevisions
        let isDue = revision - last >= Limits.revisionsPerCompaction
        return isDue && status.leader == status.header.memberID ? revision : nil
    }

    /// Whether etcd rejects writes because it is out of space. Its status lists the alarms as text
    /// (api/v3rpc/maintenance.go). Querying the alarms would write to every voter's disk
    /// (v3_server.go, `Alarm`).
    static func isFull(_ status: Etcdserverpb_StatusResponse) -> Bool {
        status.errors.contains { $0.contains("NOSPACE") }
    }

    /// Records etcd's size, and returns whether it is full.
    private func recordSize(at etcdStatus: Etcdserverpb_StatusResponse) -> Bool {
        let bytes = UInt64(max(0, etcdStatus.dbSize))
        used.record(Int64(bytes))
        let isFull = Self.isFull(etcdStatus)
        let alarmed = isFull || bytes * 100 >= quota * Limits.sizeAlarmPercent
        if alarmed && !state.status.spaceAlarm {
            log.error(
                "store nearly full",
                metadata: ["used.bytes": "\(bytes)", "quota.bytes": "\(quota)"])
        }
        state.status.databaseBytes = bytes
        state.status.quotaBytes = quota
        state.status.etcdVersion = etcdStatus.version
        state.status.spaceAlarm = alarmed
        if alarmed, state.status.available {
            state.status.message =
                "the store (etcd) is running out of space (\(bytes) of \(quota) bytes used); "
                + "increase etcd-quota-bytes in gd2-store.toml"
        }
        return isFull
    }

    /// Compacts, defragments and clears the NOSPACE alarm. Once that alarm is raised, etcd rejects
    /// every write, even if most of its file is history.
    private func reclaim() async throws {
        var options = EtcdConnection.options
        options.timeout = Limits.reclaim
        let before = try await etcd.maintenance.status(.init(), options: EtcdConnection.options)
        let kept = before.header.revision - Limits.revisionsKeptWhenFull
        if kept > 0 {
            let request = Etcdserverpb_CompactionRequest.with {
                $0.revision = kept
                $0.physical = true
            }
            // Fails if etcd has already compacted past this revision.
            _ = try? await etcd.kv.compact(request, options: options)
        }
        _ = try await etcd.maintenance.defragment(.init(), options: options)
        let now = try await etcd.maintenance.status(.init(), options: EtcdConnection.options)
        let bytes = UInt64(max(0, now.dbSize))
        guard bytes * 100 < quota * Limits.reclaimBelowPercent else {
            throw GD2Error(
                .unavailable,
                "\(bytes) of \(quota) bytes are still in use after compacting the store (etcd); "
                    + "increase etcd-quota-bytes in gd2-store.toml"
            )
        }
        let alarms = try await etcd.maintenance.alarm(.init(), options: EtcdConnection.options)
        for alarm in alarms.alarms where alarm.alarm == .nospace {
            let request = Etcdserverpb_AlarmRequest.with {
                $0.action = .deactivate
                $0.memberID = alarm.memberID
                $0.alarm = .nospace
            }
            _ = try await etcd.maintenance.alarm(request, options: EtcdConnection.options)
        }
        log.notice(
            "store is accepting writes again",
            metadata: ["used.bytes": "\(bytes)", "quota.bytes": "\(quota)"])
    }
}

import EventLoops
import GD2Error
import GlusterModel
import StoreMirror
import Synchronization

/// Refuses new changes that the store cannot keep up with, before they write anything.
///
/// Each route has its own slots, so that slow changes do not delay changes of another kind.
final class ChangeGate: Sendable {
    /// The routes that rescue a cluster, stop work, unblock clients, sign in or withdraw access.
    static let exempt: Set<String> = [
        "Recover", "Renumber", "SnapshotOfStoreSave", "DeletePeer", "ClusterRolesExclude",
        "MaintenanceExit", "JobCancel", "RebalanceStop", "VolumeShrinkStop", "DeviceMoveStop",
        "RepairDisable", "RolloutPause", "RolloutStop", "TraceDisable", "BarrierDisable",
        "ClearLocks", "VolumeStatedump", "PluginRegister", "PluginRemove", "WebLinkCreate",
        "WebSignIn", "WebSignOut", "CredentialReplace", "CredentialRevoke",
        "CredentialReportStolen", "CertificateRevoke", "JoinTokenRevoke", "UserSet", "UserDelete",
        "UserTokenRevoke", "SMBUserDelete", "MaintenanceEnter", "VolumeStart",
        "CertificateRotateCA",
    ]
    /// These routes compare and swap a record without a lock. Of the concurrent writes to one
    /// volume, all but one would fail and be repeated.
    private static let serial: Set<String> = [
        "VolumeOptions", "VolumeReset", "EditVolume", "SetClusterOptions", "ResetClusterOptions",
    ]

    let overload: StoreOverload
    private let mirror: StoreMirror
    private let clock: ServiceClock
    private let routes = Slots(Limits.changesAtOnce)
    private let volumes = Slots(1)
    private let refusedAt = Mutex<Duration?>(nil)

    init(mirror: StoreMirror, clock: ServiceClock) {
        self.mirror = mirror
        self.clock = clock
        overload = StoreOverload(mirror: mirror, clock: clock)
    }

    /// The time since the last refusal, or nil if there was none recently.
    var refusedAgo: Duration? {
        guard let last = refusedAt.withLock({ $0 }) else { return nil }
        let age = clock.now() - last
        return age < Limits.busyReportedFor ? age : nil
    }

    /// `volume` is empty if the route's path has none.
    func admitting<Value>(_ route: String, volume: String, _ body: () async throws -> Value)
        async throws -> Value
    {
        guard !Self.exempt.contains(route) else { return try await body() }
        if overload.refresh().refusesChanges {
            try await clock.sleep(Limits.busyPause)
            try requireCapacity()
        }
        guard mirror.view.isLargeCluster else { return try await body() }
        let end = clock.now() + (mirror.view.isWideCluster ? Limits.wideTurnWait : Limits.turnWait)
        let isSerial = Self.serial.contains(route)
        if isSerial { try await take(volume, of: volumes, until: end) }
        defer { if isSerial { volumes.release(volume) } }
        try await take(route, of: routes, until: end)
        defer { routes.release(route) }
        try requireCapacity()
        return try await body()
    }

    private func take(_ key: String, of slots: Slots, until end: Duration) async throws {
        if await slots.take(key, until: end, on: clock) { return }
        try Task.checkCancellation()
        throw refusal("gd2-rest is busy with other changes")
    }

    private func requireCapacity() throws {
        guard !overload.refresh().refusesChanges else {
            throw refusal("the store (etcd) is overloaded")
        }
    }

    /// `APIClient` repeats a request that fails with this `reason`.
    private func refusal(_ cause: String) -> GD2Error {
        let now = clock.now()
        refusedAt.withLock { $0 = now }
        return GD2Error(
            .tooManyRequests,
            "cannot start the change: \(cause); try again shortly, or run glustercli doctor",
            fields: ["reason": "busy"])
    }
}

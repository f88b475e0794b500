import EventLoops
import FoundationEssentials
import Logging
import RESTAPI
import TemporaryFolder
import TestTiming
import Testing

@testable import Claims

/// A cluster with the pool `pool`, and one host that runs a plugin.
struct Site {
    static let mebibyte: UInt64 = 1 << 20
    static let log = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    let directory: String
    let cluster = FakeCluster()
    let host: FakeMounts

    static func with<Value>(_ body: (Site) async throws -> Value) async throws -> Value {
        try await TemporaryFolder.with(onDisk: true) { directory in
            let site = try Site(directory)
            return try await PoolTesting.$interruptions.withValue(site.cluster.faults) {
                try await PoolTesting.$bricks.withValue(site.cluster) { try await body(site) }
            }
        }
    }

    /// Runs `operation` on a new site for each of its steps, and kills it at that step. `check`
    /// runs after the restart.
    static func killingAtEveryStep<Prepared>(
        prepare: (Site) async throws -> Prepared, operation: (Site, Prepared) async throws -> Void,
        check: (Site, Prepared) async throws -> Void
    ) async throws {
        for steps in 0... {
            let wasKilled = try await with { site in
                let prepared = try await prepare(site)
                site.cluster.faults.kill(afterSteps: steps)
                do { try await operation(site, prepared) } catch {
                    #expect(!ClaimError(error).isFinal, "step \(steps): \(error)")
                }
                let wasKilled = site.cluster.faults.restart()
                try await check(site, prepared)
                return wasKilled
            }
            guard wasKilled else { return #expect(steps > 2) }
        }
    }

    private init(_ directory: String) throws {
        self.directory = directory
        host = FakeMounts(cluster, disk: directory + "/disk")
        try cluster.addStarted("pool")
    }

    /// Each call stands for a restart of the plugin.
    func mounter() throws -> Mounter {
        try Mounter(host: host, directory: directory + "/clients", log: Self.log)
    }

    func provisioner(owner: String = "driver") throws -> Provisioner {
        Provisioner(
            api: cluster, mounter: try mounter(), owner: ClaimOwner(name: owner, prefix: "k-"),
            servers: [], clock: ManualClock(skipping: [Limits.lockedPause]).service)
    }

    @discardableResult
    func create(
        _ name: String, inPool: Bool, mebibytes: UInt64 = 400, from origin: ClaimOrigin? = nil
    ) async throws -> Claim {
        try await provisioner().create(
            ClaimRequest(
                name: name, size: SizeRange(least: mebibytes * Self.mebibyte),
                parameters: ClaimParameters(inPool ? ["pool": "pool"] : [:]), origin: origin))
    }

    /// The local directory with a handle's files.
    func path(_ handle: ClaimHandle) -> String {
        let volume = cluster.current.volume(everNamed: handle.volume)
        return "\(directory)/disk/\(volume?.id ?? "")/\(handle.path)"
    }

    func write(_ text: String, to path: String) throws {
        try Data(text.utf8).write(to: URL(filePath: path))
    }

    func read(_ path: String) -> String? { try? String(contentsOfFile: path, encoding: .utf8) }

    /// The volumes, snapshots, limits and pool entries that exist, apart from the pool itself.
    var leftovers: [String] {
        let state = cluster.current
        let entries = ["claims", "snapshots"].flatMap {
            (try? FileManager.default.contentsOfDirectory(
                atPath: path(.existing(volume: "pool", path: $0)))) ?? []
        }
        return state.volumes.keys.filter { $0 != "pool" } + state.snapshots.keys + state.limits.keys
            + entries
    }
}

/// Returns the kind of the error that `body` throws.
func failure(_ body: () async throws -> Void) async -> ClaimError.Kind? {
    do { try await body() } catch { return ClaimError(error).kind }
    return nil
}

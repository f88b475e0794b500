import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import RESTAPI

/// A copy takes the place of its first site, and later gives it back.
enum Promotion {
    struct Seed: Sendable, Codable {
        var volume: VolumeID
        var remote: String
    }

    static let routes = [
        route("Promote", "would shut out the first site and take changes", promote),
        route("Demote", "would be a read-only copy again", demote),
    ]

    private static let ask = NodeAction<Seed, Bool>("geo-replication.seed")

    /// gsyncd replays changelogs from `stime` on (resource.py: two numbers, big-endian). Without
    /// it, it would compare directories, and miss removals and renames.
    static let handler = NodeHandler(ask) { seed, node throws(GD2Error) in
        for brick in try await node.knownVolume(seed.volume).bricks(of: node.peer) {
            let name = "trusted.glusterfs.\(seed.volume).\(seed.remote).stime"
            let time = (UInt64(clamping: ChangelogIndex.began(on: brick) ?? 0) << 32).bigEndian
            guard time != 0 else {
                throw GD2Error(.conflict, "brick \(brick.path) has no changelogs")
            }
            // gsyncd would find no history, and compare directories instead.
            guard !ChangelogIndex(of: brick).isEmpty else {
                throw GD2Error(
                    .conflict,
                    "brick \(brick.path) has not closed a changelog since the failover: try again "
                        + "in 15 s")
            }
            let value = withUnsafeBytes(of: time) { Array($0) }
            guard Xattrs("\(brick.path)").set(name, to: value) else {
                let cause = String(cString: strerror(errno))
                throw GD2Error(.conflict, "cannot write to brick \(brick.path): \(cause)")
            }
        }
        return true
    }

    /// Makes a new session copy what has changed since the promotion.
    static func seed(_ session: Session, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let answers = await core.perform(
            ask, Seed(volume: volume.id, remote: session.volumeID),
            on: Set(volume.topology.bricks.map(\.peer)))
        try core.requireAll(answers, or: "volume \(volume.name) cannot be copied back")
    }

    /// A node that is down must not hold it up, so the keys come last.
    @Sendable private static func promote(
        _ volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        try await core.setOptions(
            SessionCreation.options.merging(["features.read-only": "off"]) { $1 }, of: volume,
            for: call)
        try await mark(volume, isPromoted: true, call, core)
    }

    @Sendable private static func demote(
        _ volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        var options: [String: String?] = ["features.read-only": "on"]
        if Sessions(of: volume).all.allSatisfy({ $0.isFailback == true }) {
            options["changelog.changelog"] = "off"
        }
        try await mark(volume, isPromoted: false, call, core)
        try await core.setOptions(options, of: core.volume("\(volume.id)"), for: call)
    }

    private static func mark(
        _ volume: Volume, isPromoted: Bool, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        let volume = try await core.volume("\(volume.id)")
        var sessions = Sessions(of: volume)
        sessions.isPromoted = isPromoted
        if !isPromoted { sessions.all.removeAll { $0.isFailback == true } }
        _ = try await core.set(sessions, of: volume, for: call)
        for user in ["root"] + (sessions.users ?? []) {
            try await AcceptedKeys(
                volume: volume.id, user: user, change: isPromoted ? .suspend : .resume
            ).apply(on: core)
        }
    }

    private static func route(
        _ verb: String, _ effect: String,
        _ change: @escaping @Sendable (Volume, RouteCall, any VolumeCore) async throws -> Void
    ) -> FeatureRoute {
        .post(
            "Georep\(verb)", "/v1/volumes/{volume}/\(verb.lowercased())",
            plan: { call, core in
                let name = try await core.startedVolume(call.volume).name
                return DryRunInfo(changes: [
                    PendingChange(.set, "volume/\(name)", "volume \(name) \(effect)")
                ])
            }, { call, core in try await change(core.startedVolume(call.volume), call, core) })
    }
}

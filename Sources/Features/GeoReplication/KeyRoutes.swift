import Feature
import GD2Error
import GeoReplicationAPI
import GlusterModel
import RESTAPI

/// GD2's routes of the keys by which one site's nodes log in to the other's.
enum KeyRoutes {
    private static let path = "/v1/ssh-key/{volume}"

    static let all: [FeatureRoute] = [
        .get("GeorepSSHKeyGet", path) { call, core in
            let volume = try await core.volume(call.volume)
            return try await known(of: volume, core).map { [GeorepKey($0.open)] } ?? []
        },
        .post(
            "GeorepSSHKeyGenerate", "\(path)/generate", absent: NoRequest(),
            plan: { _, call, core in
                let volume = try await core.volume(call.volume)
                guard try await known(of: volume, core) == nil else {
                    return DryRunInfo(changes: [])
                }
                return DryRunInfo(changes: [
                    PendingChange(
                        .create, "ssh-key/\(volume.name)",
                        "volume \(volume.name) would get a key for other sites")
                ])
            },
            answer: { _, call, core in
                [GeorepKey(try await key(of: core.volume(call.volume), core).open)]
            }),
        .post(
            "GeorepSSHKeyPush", "\(path)/push", body: [GeorepKey].self,
            plan: { keys, call, core in
                _ = try await core.volume(call.volume)
                let count = try keys.map { key in try SiteQuestion.validated(key.text) }.count
                return DryRunInfo(changes: [
                    PendingChange(
                        .set, "ssh-key/\(call.volume)",
                        "\(count == 1 ? "a key" : "\(count) keys") would be accepted on all nodes")
                ])
            },
            { keys, call, core in
                try await accept(keys, call, core)
            }
        ).taking(.text("user")),
    ]

    struct NoRequest: Codable, Sendable {}

    private static func known(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> KeyPair? {
        try await core.records(KeyPair.self, Sessions.kind, of: volume)[KeyPair.record]
    }

    /// Made when it is asked for first.
    private static func key(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> KeyPair {
        if let key = try await known(of: volume, core) { return key }
        guard let peer = volume.topology.bricks.first?.peer,
            let answer = await core.perform(SiteQuestion.makeKey, volume.id, on: [peer])[peer]
        else { throw GD2Error(.unavailable, "no node of volume \(volume.name) makes a key") }
        let made = try answer.get()
        try await core.setRecords([KeyPair.record: KeyPair?.some(made)], Sessions.kind, of: volume)
        return made
    }

    private static func accept(_ keys: [GeorepKey], _ call: RouteCall, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let volume = try await core.volume(call.volume)
        let user = try RemoteAddress(
            user: call.query["user"] ?? "root", host: "localhost", volume: "\(volume.name)"
        ).user
        for key in keys {
            try await AcceptedKeys(
                volume: volume.id, user: user, change: .add(key: SiteQuestion.validated(key.text))
            ).apply(on: core)
        }
        var sessions = Sessions(of: volume)
        // Only adding a key shows that the account exists, and its mount would fail otherwise.
        guard !keys.isEmpty, user != "root", sessions.users?.contains(user) != true else { return }
        sessions.users = (sessions.users ?? []) + [user]
        _ = try await core.set(sessions, of: volume, for: call)
    }
}

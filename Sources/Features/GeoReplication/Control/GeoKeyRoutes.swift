import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's routes of the keys by which one site's nodes log in to the other's.
enum GeoKeyRoutes {
    static let all: [FeatureRoute] = [
        API.georepSSHKeyGet.read { call, core in
            let volume = try await core.volume(call.volume)
            return try await known(of: volume, core).map { [GeorepKey($0.open)] } ?? []
        },
        API.georepSSHKeyGenerate.change(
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
        API.georepSSHKeyPush.change(
            plan: { keys, call, core in
                _ = try await core.volume(call.volume)
                let count = try keys.map { key in try validated(key.text) }.count
                return DryRunInfo(changes: [
                    PendingChange(
                        .set, "ssh-key/\(call.volume)",
                        "\(count == 1 ? "a key" : "\(count) keys") would be accepted on all nodes")
                ])
            },
            answer: { keys, call, core in try await accept(keys, call, core) }),
    ]

    private static func known(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> GeoKeyPair? {
        try await core.records(GeoKeyPair.self, GeoSessions.kind, of: volume)[GeoKeyPair.record]
    }

    /// Made when it is asked for first.
    private static func key(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> GeoKeyPair {
        if let key = try await known(of: volume, core) { return key }
        guard let peer = volume.topology.bricks.first?.peer,
            let answer = await core.perform(GeoCalls.makeKey, volume.id, on: [peer])[peer]
        else { throw GD2Error(.unavailable, "no node of volume \(volume.name) makes a key") }
        let made = try answer.get()
        try await core.setRecords(
            [GeoKeyPair.record: GeoKeyPair?.some(made)], GeoSessions.kind, of: volume)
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
                volume: volume.id, user: user, change: .add(key: validated(key.text))
            ).apply(on: core)
        }
        var sessions = GeoSessions(of: volume)
        // Only adding a key shows that the account exists, and its mount would fail otherwise.
        guard !keys.isEmpty, user != "root", sessions.users?.contains(user) != true else { return }
        sessions.users = (sessions.users ?? []) + [user]
        _ = try await core.setGeoSessions(sessions, of: volume, for: call)
    }

    /// Type and key, without the comment: each line of authorized_keys may do more than it seems.
    static func validated(_ text: String) throws(GD2Error) -> String {
        let words = text.split(whereSeparator: \.isWhitespace).drop { !$0.hasPrefix("ssh-") }
            .prefix(2)
        guard words.count == 2, words.first == "ssh-ed25519", let key = words.last,
            key.utf8.count < 200, Data(base64Encoded: String(key)) != nil
        else {
            throw GD2Error(
                .invalid,
                "that is not a key as glustercli geo-replication key prints it: ssh-ed25519 AAAA..."
            )
        }
        return words.joined(separator: " ")
    }
}

extension AcceptedKeys {
    func apply(on core: any VolumeCore) async throws(GD2Error) {
        let answers = await core.perform(GeoCalls.keys, self, on: try await core.allPeers())
        try core.requireAll(answers, or: "the keys of user \(user) were not changed on every node")
    }
}

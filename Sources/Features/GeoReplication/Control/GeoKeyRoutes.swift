import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's routes for the SSH keys that the primary's nodes use to log in to the secondary.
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
                        "an SSH key would be generated for volume \(volume.name)")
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
                        "\(count == 1 ? "an SSH key" : "\(count) SSH keys") "
                            + "would be authorized on all nodes")
                ])
            },
            answer: { keys, call, core in try await accept(keys, call, core) }),
    ]

    private static func known(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> GeoKeyPair? {
        try await core.records(GeoKeyPair.self, GeoSessions.kind, of: volume)[GeoKeyPair.record]
    }

    /// Returns the volume's key, generating it on first use.
    private static func key(
        of volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) -> GeoKeyPair {
        if let key = try await known(of: volume, core) { return key }
        let made = try await generate(volume, core)
        try await core.setRecords(
            [GeoKeyPair.record: GeoKeyPair?.some(made)], GeoSessions.kind, of: volume)
        try await core.setSettings(["\(volume.id)": "true"], GeoKeyPair.index)
        return made
    }

    static func generate(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
        -> GeoKeyPair
    {
        guard let peer = volume.topology.bricks.first?.peer,
            let answer = await core.perform(GeoCalls.makeKey, volume.id, on: [peer])[peer]
        else {
            throw GD2Error(
                .unavailable,
                "cannot generate an SSH key for volume \(volume.name): no node responded")
        }
        return try answer.get()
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
        // Only adding a key proves that the account exists. The mount of a missing account would
        // fail.
        guard !keys.isEmpty, user != "root" || volume.head.state == .started else { return }
        sessions.isSecondary = true
        if user != "root", sessions.users?.contains(user) != true {
            sessions.users = (sessions.users ?? []) + [user]
        }
        guard sessions != GeoSessions(of: volume) else { return }
        _ = try await core.setGeoSessions(sessions, of: volume, for: call)
    }

    /// Returns only the key type and the key. Any other text on an authorized_keys line could grant
    /// more access.
    static func validated(_ text: String) throws(GD2Error) -> String {
        let fields = text.split(whereSeparator: \.isWhitespace).drop { !$0.hasPrefix("ssh-") }
            .prefix(2)
        guard fields.count == 2, fields.first == "ssh-ed25519", let key = fields.last,
            key.utf8.count < 200, Data(base64Encoded: String(key)) != nil
        else {
            throw GD2Error(
                .invalid,
                "invalid key: expected \"ssh-ed25519 AAAA...\", as printed by glustercli "
                    + "geo-replication key"
            )
        }
        return fields.joined(separator: " ")
    }
}

extension AcceptedKeys {
    func apply(on core: any VolumeCore) async throws(GD2Error) {
        let answers = await core.perform(GeoCalls.keys, self, on: try await core.allPeers())
        try core.requireAll(answers, or: "cannot update the SSH keys of user \(user) on some nodes")
    }
}

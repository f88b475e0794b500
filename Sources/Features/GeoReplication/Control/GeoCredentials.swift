import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// The SSH keys with which volumes log in to other sites, and the keys of other sites.
///
/// A replacement takes three calls, because the other site must act in between: generate the key,
/// switch once that site accepts it, and forget the old key once that site rejects it.
struct GeoCredentials: Credentials {
    private static let own = "geo-key"
    private static let foreign = "geo-access"

    var kinds: [String] { [Self.own, Self.foreign] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        var found: [Credential] = []
        // Reading the records of every volume would not scale.
        let generated = try await core.settings(GeoKeyPair.index)
        for volume in try await core.volumes()
        where volume.head.tasks?[GeoSessions.kind] != nil || generated["\(volume.id)"] != nil {
            let keys = try await core.records(GeoKeyPair.self, GeoSessions.kind, of: volume)
            guard !keys.isEmpty else { continue }
            var credential = Credential(
                kind: Self.own, subject: "\(volume.name)",
                grants: "geo-replication to the secondary sites of \(volume.name)",
                versions: keys.values.map(\.open).sorted(), replacement: .builtIn)
            credential.elsewhere =
                "at each secondary site, accept the new key, then revoke the old key and any "
                + "keys from gsec_create"
            credential.progress = Self.nextStep(keys, volume)
            found.append(credential)
        }
        for key in try await AuthorizedKey.all(core) where key.session == nil {
            var credential = Credential(
                kind: Self.foreign, subject: key.id,
                grants: "geo-replication from another site, as \(key.user)", versions: [key.key],
                replacement: .command("glustercli geo-replication accept VOLUME NEW_KEY"),
                revocation: .builtIn)
            credential.isShared = false
            found.append(credential)
        }
        return found
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        guard change.credential.kind == Self.own else {
            return try await AuthorizedKey.remove(
                change, loss: "sessions that log in with this key would fail",
                for: call, core)
        }
        let volume = try await core.volume(change.credential.subject ?? "")
        return try await Self.advance(change, volume, isReal: call != nil, core)
    }

    private static func advance(
        _ change: CredentialChange, _ volume: Volume, isReal: Bool, _ core: any VolumeCore
    ) async throws(GD2Error) -> DryRunInfo {
        var keys = try await core.records(GeoKeyPair.self, GeoSessions.kind, of: volume)
        let object = "credential/\(change.credential)"
        let step: PendingChange
        if let next = keys[GeoKeyPair.next] {
            if !change.force { try await require(GeoKeyPair.next, works: true, keys, volume, core) }
            keys[GeoKeyPair.retired] = keys[GeoKeyPair.record]
            keys[GeoKeyPair.record] = next
            keys[GeoKeyPair.next] = nil
            step =
                change.force
                ? .loss(of: object, "sessions would fail until their sites accept the new key")
                : PendingChange(.set, object, "sessions would log in with the new key")
        } else if keys[GeoKeyPair.retired] != nil {
            if !change.force {
                try await require(GeoKeyPair.retired, works: false, keys, volume, core)
            }
            keys[GeoKeyPair.retired] = nil
            step = PendingChange(.set, object, "the old key would be deleted")
        } else {
            if isReal { keys[GeoKeyPair.next] = try await GeoKeyRoutes.generate(volume, core) }
            step = PendingChange(.create, object, "a new SSH key would be generated")
        }
        guard isReal else { return DryRunInfo(changes: [step]) }
        let records: [String: GeoKeyPair?] = [
            GeoKeyPair.record: keys[GeoKeyPair.record], GeoKeyPair.next: keys[GeoKeyPair.next],
            GeoKeyPair.retired: keys[GeoKeyPair.retired],
        ]
        try await core.setRecords(records, GeoSessions.kind, of: volume)
        // The task geo-workers installs the key on a node that misses this call.
        let peers = Set(volume.topology.bricks.map(\.peer))
        _ = await core.perform(GeoCalls.installKey, volume.id, on: peers)
        return DryRunInfo(changes: [step], notes: nextStep(keys, volume).map { [$0] } ?? [])
    }

    private static func nextStep(_ keys: [String: GeoKeyPair], _ volume: Volume) -> String? {
        let action: String
        if let next = keys[GeoKeyPair.next] {
            action = "geo-replication accept VOLUME '\(next.open)'"
        } else if let old = keys[GeoKeyPair.retired] {
            let key = AuthorizedKey(user: "", key: AuthorizedKey.key(in: old.open) ?? "")
            action = "credential revoke \(foreign)/\(key.id)"
        } else {
            return nil
        }
        return "at each secondary site, run glustercli \(action); then run glustercli credential "
            + "replace \(own)/\(volume.name) here again"
    }

    /// Tries the key at every host of every session.
    private static func require(
        _ record: String, works: Bool, _ keys: [String: GeoKeyPair], _ volume: Volume,
        _ core: any VolumeCore
    ) async throws(GD2Error) {
        let sessions = GeoSessions(of: volume)
        try sessions.requireReadable(of: volume)
        var node = try await core.peer("localhost").id
        if volume.bricks(of: node).isEmpty { node = volume.topology.bricks.first?.peer ?? node }
        for session in sessions.all {
            for host in session.hosts {
                let visit = GeoCalls.Visit(
                    volume: volume.id, address: "\(session.user)@\(host)::\(session.volume)",
                    port: session.options["ssh-port"].flatMap { Int($0) } ?? 22)
                let login = GeoCalls.Login(visit: visit, record: record)
                let answers = await core.perform(GeoCalls.tryKey, login, on: [node])
                if try answers[node]?.get() == works { continue }
                let cause = works ? "does not accept the new key" : "still accepts the old key"
                throw GD2Error(.conflict, "\(host) \(cause); \(nextStep(keys, volume) ?? "")")
            }
        }
    }
}

import Feature
import Formats
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Lists the volume secret and starts its replacement, which ``VolumeSecretRotation`` completes.
struct VolumeSecretCredentials: Credentials {
    static let kind = "volume-secret"

    let cluster: ClusterAccess

    var kinds: [String] { [Self.kind] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        do {
            let keys = try await cluster.keys()
            let stored = try StoredVolumeSecret.read(await cluster.store.get(keys.volumeSecret))
            let volumes = try await core.volumes()
            var versions: [String] = []
            for version in [stored.previous, stored.newest].compactMap({ $0 }) {
                versions.append(keys.volumeSecret + version.salt)
                versions += volumes.compactMap { version.inherited(by: $0)?.username }
            }
            var credential = Credential(
                kind: Self.kind, grants: "access to every volume, despite auth.allow",
                versions: versions, replacement: .builtIn)
            credential.progress = stored.progress
            return [credential]
        } catch { throw GD2Error(converting: error) }
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        do {
            for _ in 0..<Limits.storeTries {
                let state = try await cluster.fresh()
                try Self.check(state)
                let known = try await cluster.store.get(cluster.keys().volumeSecret)
                var stored = try StoredVolumeSecret.read(known)
                let plan = Self.plan(stored, force: change.force)
                guard call != nil else { return plan }
                if stored.phase == .settled {
                    let salt: [UInt8] = (0..<32).map { _ in UInt8.random(in: 0...255) }
                    let imported = state.volumes.values.filter { $0.head.credentials != nil }
                    stored.begin(salt: salt.hexadecimal, imported: Set(imported.map(\.id)))
                }
                stored.coordinator = state.identity?.peer
                stored.isForced = stored.isForced || change.force
                if try await stored.write(over: known, cluster) { return plan }
            }
        } catch { throw GD2Error(converting: error) }
        throw GD2Error(.conflict, "another request is changing the volume secret; try again")
    }

    private static func check(_ state: ClusterState) throws(GD2Error) {
        guard !state.peers.values.contains(where: \.isUnderGlusterd) else {
            throw GD2Error(
                .conflict,
                "cannot replace the volume secret: glusterd still manages some nodes; "
                    + "finish the import first")
        }
        guard state.unreadableVolumes.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot replace the volume secret: the records of some volumes are unreadable; "
                    + "run glustercli doctor")
        }
    }

    static func plan(_ stored: StoredVolumeSecret, force: Bool) -> DryRunInfo {
        let object = "credential/\(kind)"
        let text =
            stored.phase == .settled
            ? "all volumes would get new credentials; mounts on nodes would reconnect, daemons "
                + "would restart, and NFS clients may pause to reclaim their locks"
            : "the replacement of the volume secret would continue"
        var changes = [PendingChange(.set, object, text)]
        if force {
            changes.append(
                .loss(
                    of: object,
                    "if a node, brick or client does not switch in time, mounts on nodes and "
                        + "running rebalances may be disconnected"))
        }
        return DryRunInfo(
            changes: changes,
            notes: ["follow the replacement with glustercli credential show \(kind)"])
    }
}

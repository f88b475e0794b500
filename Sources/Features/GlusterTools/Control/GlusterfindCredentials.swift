import Feature
import FeatureModel
import GD2Error
import RESTAPI

/// glusterfind's SSH keys. gd2-rest can revoke them, but only root on a node may add one.
struct GlusterfindCredentials: Credentials {
    private static let kind = "glusterfind-key"
    private static let creation = "glusterfind create SESSION VOLUME --force"

    var kinds: [String] { [Self.kind] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        try await AuthorizedKey.all(core).compactMap { found -> Credential? in
            guard let session = found.session else { return nil }
            let command = "glustercli credential revoke \(Self.kind)/\(found.id)"
            return Credential(
                kind: Self.kind, subject: found.id,
                grants: "SSH as \(found.user) to every node, for session \(session)",
                versions: [found.key], replacement: .command("\(command) && \(Self.creation)"),
                revocation: .builtIn)
        }
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        try await AuthorizedKey.remove(
            change, loss: "the key's session would fail until you run \(Self.creation)",
            for: call, core)
    }
}

import Crypto
import Formats
import FoundationEssentials
import GlusterModel
import StoreAPI
import StoreMirror

/// Derives each volume's trusted-client credentials from the cluster's secret, so that no file and
/// no key holds them.
struct TrustedSecret: Sendable, Equatable {
    private let key: SymmetricKey
    let step: Int
    let phase: StoredVolumeSecret.Phase
    /// The version that clients get.
    private let presented: StoredVolumeSecret.Version
    /// The version that servers also accept during a replacement.
    private let alternative: StoredVolumeSecret.Version?

    init?(hex bytes: [UInt8], _ stored: StoredVolumeSecret = StoredVolumeSecret()) {
        guard bytes.count >= 32 else { return nil }
        key = SymmetricKey(data: bytes)
        step = stored.step
        phase = stored.phase
        presented = stored.phase == .accepting ? stored.previous ?? stored.newest : stored.newest
        switch stored.phase {
        case .accepting: alternative = stored.newest
        case .switching: alternative = stored.previous
        case .retiring, .settled: alternative = nil
        }
    }

    /// Returns nil if the view has no readable secret.
    static func read(_ view: MirrorView) -> TrustedSecret? {
        guard let keys = view.identity?.keys, let key = view.values[keys.volumeAuthSecret]
        else { return nil }
        guard let record = view.values[keys.volumeSecret] else { return Self(hex: key.value) }
        let stored = try? RecordCoding.decode(StoredVolumeSecret.self, from: record.value)
        return stored.flatMap { Self(hex: key.value, $0) }
    }

    /// Ignores the older secret of a restored store, which would lock out the running clients.
    /// gd2-rest then writes the newer one back.
    func unlessOlder(than known: TrustedSecret?) -> TrustedSecret {
        guard let known, known.key == key, known.step > step else { return self }
        return known
    }

    func credentials(for volume: Volume) -> TrustedCredentials { credentials(volume, presented) }

    /// Adds the second user of a replacement to the graph's servers (login.c, `gf_auth`).
    func addAlternative(to volfile: inout Volfile, of volume: Volume) {
        guard let alternative else { return }
        let other = credentials(volume, alternative)
        for (index, server) in volfile.xlators.enumerated() where server.type == "protocol/server" {
            guard let path = server["auth-path"], let user = server["auth.login.\(path).allow"]
            else { continue }
            volfile.xlators[index]["auth.login.\(path).allow"] = "\(user),\(other.username)"
            volfile.xlators[index]["auth.login.\(other.username).password"] = other.password
        }
    }

    /// Names the top xlator after the version. A running client ignores a new password (client.c,
    /// `reconfigure`) unless it builds a new graph, which a new name causes (graph.c,
    /// `xlator_equal_rec`).
    func markGraph(_ volfile: inout Volfile, of volume: Volume) {
        guard presented.number > 0, presented.inherited(by: volume) == nil,
            let top = volfile.xlators.indices.last
        else { return }
        volfile.xlators[top].name += "-secret-\(presented.number)"
    }

    private func credentials(_ volume: Volume, _ version: StoredVolumeSecret.Version)
        -> TrustedCredentials
    {
        let subject = "\(volume.id)\(version.salt)"
        return version.inherited(by: volume)
            ?? TrustedCredentials(
                username: uuid("username:\(subject)"), password: uuid("password:\(subject)"))
    }

    private func uuid(_ text: String) -> String {
        let code = HMAC<SHA256>.authenticationCode(for: Data(text.utf8), using: key)
        return VolumeID(bytes: Array(code.prefix(16)))?.description ?? ""
    }
}

import Glibc
import GlusterModel
import Networks
import StoreAPI
import StoreMirror

/// Finds the clients that the next phase in the replacement of the volume secret would lock out.
struct SecretReadiness {
    let volfiles: VolfileServer
    let clients: ClientRegistry

    /// Returns nil if gd2-pmap is not serving that step yet.
    func blockers(at step: Int) -> [String]? {
        guard let secret = volfiles.secret, secret.step == step else { return nil }
        let cluster = volfiles.cluster
        return clients.mounts(volfiles).compactMap { mount -> String? in
            guard let volume = cluster.volume(everNamed: mount.volume) else { return nil }
            switch secret.phase {
            case .accepting:
                // This client has failed over from its own node. Its next graph would have no
                // credentials.
                guard !mount.peer.isTrusted, volfiles.origin(of: mount.peer).isServer,
                    let address = IPAddress(bytes: mount.peer.remote),
                    volume.isSharedStorage
                        || !Self.mayAdmit(address, volume.options["auth.allow"] ?? "*")
                else { return nil }
                return "the mount of volume \(volume.name) on \(address) cannot get credentials "
                    + "from another node (remount it from localhost)"
            case .switching:
                guard mount.peer.isTrusted, mount.isOutdated else { return nil }
                let name = mount.peer.pid.map { "process \($0)" } ?? mount.peer.description
                return "a client of volume \(volume.name) (\(name)) has not fetched its volfile"
            case .retiring, .settled: return nil
            }
        }
    }

    /// False only if `auth.allow` certainly excludes the address. gd2-pmap cannot resolve host
    /// names (addr.c, `compare_addr_and_update`).
    static func mayAdmit(_ address: IPAddress, _ allow: String) -> Bool {
        let entries: [String] = allow.split { ",|() ".contains($0) }.map { String($0) }
        return entries.contains { entry in
            if entry.hasPrefix("/") || entry == "none" { return false }
            if let subnet = try? Subnet(entry) { return subnet.contains(address) }
            return entry.hasPrefix("!") || entry.contains(where: \.isLetter)
                || fnmatch(entry, address.description, 0) == 0
        }
    }
}

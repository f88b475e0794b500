import GlusterRPC

/// The values of the `remote-queries` setting: what GlusterFS's CLI may read without being root on
/// this node.
enum RemoteQueries: String, CaseIterable, Sendable {
    case off
    /// Only `volume info NAME`, which discloses little more than the volume's client volfile. A
    /// list of names would let any host mount every volume that has no `auth.allow`.
    case volumeInfo = "volume-info"
    /// The same queries as glusterd.
    case all

    func allows(_ request: CLIRequest) -> Bool {
        if self == .volumeInfo, case .volume = request { return true }
        return self == .all
    }
}

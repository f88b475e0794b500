import GD2Error
import Networks

/// The certificates that one client was given, oldest first.
struct StoredClientCertificates: Hashable, Sendable, Codable {
    var schema = 1
    var certificates: [IssuedCertificate] = []
}

/// Who has which certificate, and what revoking and rotating make of that.
struct CertificateBook: Sendable {
    var state: CertificateState
    /// By the client's name; only certificates that servers accept.
    private(set) var clients: [String: [IssuedCertificate]]

    init(_ state: CertificateState, _ stored: [String: StoredClientCertificates], nowSeconds: Int64)
    {
        let isValid = { (one: IssuedCertificate) in
            one.endSeconds > nowSeconds && state.trusted.contains(one.generation)
        }
        self.state = state
        self.state.revoked = state.revoked.filter(isValid)
        clients = stored.mapValues { $0.certificates.filter(isValid) }.filter { !$1.isEmpty }
    }

    func isOutdated(_ name: String) -> Bool { clients[name]?.last?.generation != state.generation }

    /// Throws if `name` can't have one more.
    func checkRoom(for name: String) throws(GD2Error) {
        guard clients[name, default: []].count < Limits.certificatesPerClient else {
            throw GD2Error(
                .conflict,
                "client \(name) has \(Limits.certificatesPerClient) valid certificates: "
                    + "glustercli certificate revoke \(name) first, or use another name")
        }
    }

    mutating func revoke(_ name: String) throws(GD2Error) {
        guard let certificates = clients.removeValue(forKey: name) else {
            throw GD2Error(
                .notFound, "client \(name) has no valid certificate: glustercli certificate list")
        }
        state.revoked += certificates
        guard state.revoked.count <= Limits.certificatesRevoked else {
            throw GD2Error(
                .conflict,
                "at most \(Limits.certificatesRevoked) certificates can be revoked: replace their "
                    + "CA with glustercli certificate rotate-ca")
        }
    }

    mutating func beginRotation() throws(GD2Error) {
        guard !state.isRotating else {
            throw GD2Error(
                .conflict,
                "the CA is being replaced already: glustercli certificate rotate-ca --finish")
        }
        state.generation += 1
        state.isRotating = true
    }

    mutating func finishRotation(force: Bool) throws(GD2Error) {
        guard state.isRotating else {
            throw GD2Error(
                .conflict, "the CA is not being replaced: glustercli certificate rotate-ca begins")
        }
        let outdated = clients.keys.filter(isOutdated).sorted()
        guard force || outdated.isEmpty else {
            let named = outdated.prefix(Limits.holdersNamed).joined(separator: ", ")
            throw GD2Error(
                .conflict,
                "clients without a certificate of the new CA would be locked out: \(named)"
                    + (outdated.count > Limits.holdersNamed ? " and others" : "")
                    + "; use glustercli certificate create or revoke for each, or add --force")
        }
        state.isRotating = false
        state.revoked.removeAll { [state] in $0.generation != state.generation }
    }
}

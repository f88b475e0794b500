import GD2Error
import Networks

/// The certificates issued to one client, oldest first.
struct StoredClientCertificates: Hashable, Sendable, Codable {
    var schema = 1
    var certificates: [IssuedCertificate] = []
}

/// The registry of client certificates, with the rules for revocation and CA rotation.
struct CertificateRegistry: Sendable {
    var state: CertificateState
    /// The certificates that servers still accept, by client name.
    private(set) var clients: [String: [IssuedCertificate]]
    /// The clients whose certificates have all expired. They are reported until they are revoked.
    private(set) var expired: [String: [IssuedCertificate]] = [:]

    init(_ state: CertificateState, _ stored: [String: StoredClientCertificates], nowSeconds: Int64)
    {
        let isValid = { (one: IssuedCertificate) in
            one.endSeconds > nowSeconds && state.trusted.contains(one.generation)
        }
        self.state = state
        self.state.revoked = state.revoked.filter(isValid)
        clients = stored.mapValues { $0.certificates.filter(isValid) }.filter { !$1.isEmpty }
        for (name, record) in stored where clients[name] == nil {
            let trusted = record.certificates.filter { state.trusted.contains($0.generation) }
            if !trusted.isEmpty { expired[name] = trusted }
        }
    }

    func isOutdated(_ name: String) -> Bool { clients[name]?.last?.generation != state.generation }

    /// Throws if the client already has the maximum number of certificates.
    func checkLimit(for name: String) throws(GD2Error) {
        guard clients[name, default: []].count < Limits.certificatesPerClient else {
            throw GD2Error(
                .conflict,
                "client \(name) has reached the limit of \(Limits.certificatesPerClient) valid "
                    + "certificates; use another name, or revoke all its certificates with "
                    + "glustercli certificate revoke \(name)"
            )
        }
    }

    mutating func revoke(_ name: String) throws(GD2Error) {
        if expired.removeValue(forKey: name) != nil { return }
        guard let certificates = clients.removeValue(forKey: name) else {
            throw GD2Error(
                .notFound,
                "client \(name) has no valid certificate; see glustercli certificate list")
        }
        state.revoked += certificates
        guard state.revoked.count <= Limits.certificatesRevoked else {
            throw GD2Error(
                .conflict,
                "the cluster would exceed its limit of \(Limits.certificatesRevoked) revoked "
                    + "certificates; to invalidate all existing certificates instead, "
                    + "rotate the CA with glustercli certificate rotate-ca"
            )
        }
    }

    mutating func beginRotation() throws(GD2Error) {
        guard !state.isRotating else {
            throw GD2Error(
                .conflict,
                "a CA rotation is already in progress; finish it with glustercli certificate "
                    + "rotate-ca --finish"
            )
        }
        state.generation += 1
        state.isRotating = true
    }

    mutating func finishRotation(force: Bool) throws(GD2Error) {
        guard state.isRotating else {
            throw GD2Error(
                .conflict,
                "no CA rotation is in progress; start one with glustercli certificate rotate-ca")
        }
        let outdated = clients.keys.filter(isOutdated).sorted()
        guard force || outdated.isEmpty else {
            let named = outdated.prefix(Limits.holdersNamed).joined(separator: ", ")
            throw GD2Error(
                .conflict,
                "cannot finish the CA rotation: these clients have no certificate from the new CA "
                    + "and would be locked out: \(named)"
                    + (outdated.count > Limits.holdersNamed ? " and others" : "")
                    + "; run glustercli certificate create for each client (or certificate revoke "
                    + "if it is no longer needed), or use --force to lock them out"
            )
        }
        state.isRotating = false
        state.revoked.removeAll { [state] in $0.generation != state.generation }
    }
}

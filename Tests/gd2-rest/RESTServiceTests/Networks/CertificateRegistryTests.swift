import GD2Error
import Networks
import Testing

@testable import RESTControl

@Suite struct CertificateRegistryTests {
    private func registry(
        _ clients: [String: [Int]], _ state: CertificateState = CertificateState(), now: Int64 = 0
    ) -> CertificateRegistry {
        let stored = clients.mapValues { generations in
            StoredClientCertificates(
                certificates: generations.enumerated().map {
                    IssuedCertificate(serial: "0\($0)", generation: $1, endSeconds: 100)
                })
        }
        return CertificateRegistry(state, stored, nowSeconds: now)
    }

    @Test func revocationCoversAllOfAClientsCertificatesUntilExpiry() throws {
        var registry = registry(["a": [0, 0], "b": [0]])
        try registry.revoke("a")
        #expect(registry.state.revoked.map(\.serial) == ["00", "01"])
        #expect(Array(registry.clients.keys) == ["b"])
        #expect(#expect(throws: GD2Error.self) { try registry.revoke("a") }?.code == .notFound)
        let later = self.registry(["b": [0]], registry.state, now: 100)
        #expect(later.state.revoked.isEmpty && later.clients.isEmpty)
    }

    @Test func anExpiredClientIsListedUntilItIsRevoked() throws {
        var later = registry(["a": [0]], now: 100)
        #expect(NetworkCredentials.clients(later).count == 1)
        try later.revoke("a")
        #expect(NetworkCredentials.clients(later).isEmpty)
    }

    @Test func rotationWaitsForAllClients() throws {
        var first = registry(["a": [0], "gone": [0]])
        #expect(throws: GD2Error.self) { try first.finishRotation(force: true) }
        try first.revoke("gone")
        try first.beginRotation()
        #expect(throws: GD2Error.self) { try first.beginRotation() }
        #expect(first.state.trusted == [0, 1])

        var waiting = registry(["a": [0, 1], "b": [0]], first.state)
        let refusal = #expect(throws: GD2Error.self) { try waiting.finishRotation(force: false) }
        #expect(refusal?.message.contains("locked out: b;") == true)
        try waiting.finishRotation(force: true)
        #expect(waiting.state.trusted == [1] && waiting.state.revoked.isEmpty)
        #expect(Array(registry(["a": [0, 1], "b": [0]], waiting.state).clients.keys) == ["a"])
    }
}

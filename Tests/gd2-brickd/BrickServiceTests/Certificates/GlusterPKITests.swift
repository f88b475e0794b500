import FoundationEssentials
import HelperProgram
import TemporaryFolder
import Testing

@testable import BrickService

@Suite struct GlusterPKITests {
    private let now = Date(timeIntervalSince1970: 1_800_000_000)
    private let month: Double = 30 * 86_400

    @Test func renewingANodeCertificateKeepsItsKey() throws {
        try TemporaryFolder.with { directory in
            let authority = try GlusterPKI.authority(named: "test", now: now)
            let keep = { (authority: PEMPair, now: Date) in
                try GlusterPKI.keep(
                    in: directory + "/tls", named: "h1", hosts: ["10.0.0.1", "h1"],
                    trust: [TrustedCA(authority)], for: month, now: now)
            }
            let text = { (name: String) in
                try String(contentsOfFile: directory + "/tls/glusterfs." + name, encoding: .utf8)
            }
            let first = try keep(authority, now)
            let (certificate, key) = (try text("pem"), try text("key"))
            #expect(first.isNew && first.end > now + month)
            #expect(try keep(authority, now) == (first.end, false))
            #expect(try text("ca") == GlusterPKI.bundle([authority]))

            let renewed = try keep(authority, first.end - month / 2)
            #expect(renewed.isNew && renewed.end > first.end)
            #expect(try text("key") == key)
            #expect(try text("pem") != certificate)

            let other = try GlusterPKI.authority(named: "test", now: now)
            #expect(try keep(other, now).isNew)
            #expect(try text("key") != key)
            #expect(try text("ca") == GlusterPKI.bundle([other]))
        }
    }

    @Test func eachClientGetsItsOwnKey() throws {
        let authority = try GlusterPKI.authority(named: "test", now: now)
        let made = try (0..<2).map { _ in
            try GlusterPKI.client(named: "c1", by: authority, now: now)
        }
        #expect(made[0].pair.key != made[1].pair.key)
        #expect(made[0].end > now + month)
    }

    /// Runs OpenSSL with the same checks that a brick uses.
    @Test func revokedAndRetiredClientsAreRefused() async throws {
        let now = Date()
        let (old, new) = try (
            GlusterPKI.authority(named: "GlusterFS 0", now: now),
            GlusterPKI.authority(named: "GlusterFS 1", now: now)
        )
        let clients = try [old, old, new].map {
            try GlusterPKI.client(named: "c", by: $0, now: now)
        }
        try await TemporaryFolder.with { directory in
            let openSSL = HelperProgram(
                path: "/usr/bin/openssl", environment: [:], time: .seconds(60), outputBytes: 4_096)
            func accepted(_ trust: [TrustedCA]) async throws -> [Bool] {
                _ = try GlusterPKI.keep(
                    in: directory, named: "h1", hosts: ["h1"], trust: trust, for: month, now: now)
                var results: [Bool] = []
                for client in clients {
                    try Data(client.pair.certificate.utf8).write(
                        to: URL(filePath: directory + "/c"))
                    let arguments = [
                        "verify", "-crl_check_all", "-CAfile", directory + "/glusterfs.ca",
                        "-CApath",
                        directory + "/crl", directory + "/c",
                    ]
                    results.append(
                        try await openSSL.run(arguments, errors: .combined).end == .status(0))
                }
                return results
            }
            let revoking = TrustedCA(old, revoked: [[0x80, 1], clients[0].serial])
            for (trust, expected) in [
                ([TrustedCA(old)], [true, true, false]),
                ([revoking, TrustedCA(new)], [false, true, true]),
                ([TrustedCA(new)], [false, false, true]),
            ] {
                let results = try await accepted(trust)
                #expect(results == expected)
            }
        }
    }
}

import Certificates
import Foundation
import SwiftASN1
import TemporaryFolder
import Testing
import X509

/// CA and certificate files during a rotation.
@Suite struct AuthorityFilesTests {
    private static let now = Date()

    private static func pair(_ authority: Authority, _ name: String) throws -> KeyPair {
        let key = KeyPair.newKey()
        let certificate = try authority.issue(
            to: key.publicKey, commonName: name, hosts: ["h1"], now: now)
        return KeyPair(certificate: certificate, key: key)
    }

    @Test func loadsTheCAThatMatchesTheKeyFromABundle() throws {
        let old = try Authority(named: "test", now: Self.now)
        let new = try Authority(named: "test", now: Self.now)
        try TemporaryFolder.with { directory in
            let both = try CertificateBundle.text([old.certificate, new.certificate])
            for authority in [old, new] {
                try authority.save(directory, "ca")
                try TextFile.write(directory + "/ca.pem", both)
                #expect(Authority(directory, "ca")?.certificate == authority.certificate)
            }
            #expect(CertificateBundle.read(directory + "/ca.pem").count == 2)
            try TextFile.write(directory + "/ca.pem", CertificateBundle.text([old.certificate]))
            #expect(Authority(directory, "ca") == nil)
        }
        let leaf = try Self.pair(new, "h1").certificate
        let roots = [old.certificate, new.certificate]
        #expect(CertificateChain.issuer(of: leaf, among: roots) == new.certificate)
        #expect(CertificateChain.issuer(of: leaf, among: [old.certificate]) == nil)
    }

    /// A matching pair remains on disk if the program crashes at any point during the replacement.
    @Test func replacingAKeyPairIsAtomic() throws {
        let authority = try Authority(named: "test", now: Self.now)
        let (old, new) = try (Self.pair(authority, "old"), Self.pair(authority, "new"))
        let (certificate, key) = try (new.certificatePEM, new.keyPEM)
        for written in 0...3 {
            try TemporaryFolder.with { directory in
                try old.save(directory, "node")
                if written > 0 { try TextFile.write(directory + "/node.pem.coming", certificate) }
                if written > 1 { try TextFile.write(directory + "/node.key", key) }
                if written > 2 { try TextFile.write(directory + "/node.pem", certificate) }
                let found = try #require(KeyPair(directory, "node"))
                let expected = written > 1 ? new : old
                #expect(found.certificate == expected.certificate, "after \(written) files")
                #expect(
                    CertificateBundle.read(directory + "/node.pem").first == expected.certificate,
                    "after \(written) files")
            }
        }
    }
}

import Certificates
import Foundation
import GD2Error
import Logging
import Seeded
import TemporaryFolder
import Testing
import X509

@testable import StoreService

@Suite struct ProbeTokenTests {
    private static let secret = "4f1c9a7e02d35b68c1e0f7a94b2d6835"

    private static func fingerprint(_ contents: [UInt8]) -> String? {
        ProbeToken(contents).map { CertificateChain.fingerprint(of: $0.key.publicKey) }
    }

    @Test func spacingAndByteOrderMarksDoNotChangeTheKey() throws {
        let plain = Array(Self.secret.utf8)
        let expected = try #require(Self.fingerprint(plain))
        let ignored: [UInt8] = [0, 9, 10, 13, 32, 0xef, 0xbb, 0xbf, 0xff, 0xfe]
        var random = SplitMix(seed: 1)
        for _ in 0..<20 {
            var contents = plain
            for byte in ignored {
                contents.insert(byte, at: Int.random(in: 0...contents.count, using: &random))
            }
            #expect(Self.fingerprint(contents) == expected)
        }
        #expect(Self.fingerprint(plain + [0x30]) != expected)
    }

    @Test(arguments: [
        "", "secret", "4f1c9a7e02d35b68c1e0f7a94b2d683\n", "abcabcabcabcabcabcabcabcabcabcabc",
    ])
    func rejectsAWeakSecret(text: String) {
        #expect(Self.fingerprint(Array(text.utf8)) == nil)
    }

    @Test func proofIsBoundToTheTokenAndTheCA() throws {
        let token = try #require(ProbeToken(Array(Self.secret.utf8)))
        let other = try #require(ProbeToken(Array("\(Self.secret)0".utf8)))
        var proof = token.proof(authority: "aa")
        #expect(token.authority(provenBy: proof) == "aa")
        #expect(other.authority(provenBy: proof) == nil)
        #expect(token.authority(provenBy: [:]) == nil)
        proof["probe-ca"] = "bb"
        #expect(token.authority(provenBy: proof) == nil)
    }

    @Test func fileIsReadAtEachUseAndMustBePrivate() throws {
        let key = try #require(Self.fingerprint(Array(Self.secret.utf8)))
        try TemporaryFolder.with { directory in
            let file = ProbeTokenFile(path: directory + "/token", log: Logger(label: "test"))
            #expect(try file.read() == nil)
            try TextFile.write(file.path, Self.secret)
            #expect(chmod(file.path, 0o640) == 0)
            #expect(file.matches(key))
            #expect(chmod(file.path, 0o644) == 0)
            #expect(!file.matches(key))
            let error = #expect(throws: GD2Error.self) { _ = try file.read() }
            #expect(error?.message.contains("chmod 640") == true)
        }
    }
}

import FeatureAPI
import Testing

@testable import GlusterFront

@Suite struct GeoCreationTests {
    private static let id = "bf2891e9-78b2-4235-aa1b-bb3307b9cb3b"
    private static let info = "Volume ID: \(id)\nStatus: Started\nBrick1: far2:/b\n"

    @Test func noVerifyWaivesOnlyTheLogin() throws {
        let unverified = try GeoSyntax(["a", "b::c", "create", "no-verify"])
        #expect(!unverified.needsLogin && !unverified.isForced && !unverified.pushesKey)
        let pushing = try GeoSyntax(["a", "b::c", "create", "push-pem"])
        #expect(pushing.needsLogin && pushing.pushesKey && pushing.port == nil)
    }

    @Test func aPushedKeyIsRestrictedAndMarked() throws {
        let line = try SecondarySite.line(for: "ssh-rsa AA+/= a\nssh-rsa BB", volumeID: Self.id)
        #expect(line.hasPrefix("command=\""))
        #expect(line.hasSuffix("\",restrict ssh-rsa AA+/= gd2-copy-\(Self.id)"))
        // add_secret_pub reads lines without -r.
        #expect(line.count { "\"\\\n".contains($0) } == 2)
    }

    @Test(arguments: ["", "ssh-ed25519", "command=\"sh\" ssh-ed25519 AAAA", "ssh-ed25519 A;A"])
    func anInvalidKeyIsNotPushed(key: String) {
        #expect(throws: Refusal.self) { try SecondarySite.line(for: key, volumeID: Self.id) }
    }

    @Test func onlyAStartedSecondaryWithoutAFailoverIsUsed() throws {
        let site = SecondarySite(address: try RemoteAddress("far1::copy"), port: 22)
        #expect(try site.volume(in: "Suspended other\n" + Self.info).hosts == ["far2"])
        for text in [
            "Volume copy does not exist", Self.info.replacing("Started", with: "Stopped"),
            "Suspended \(Self.id)\n" + Self.info,
        ] {
            #expect(throws: Refusal.self) { try site.volume(in: text) }
        }
    }
}

import Formats
import GlusterModel
import Networks
import StoreAPI
import Testing

@testable import PmapService

@Suite struct TrustedSecretTests {
    private let id = VolumeID(high: 0, low: 1)

    private func secret(_ phase: StoredVolumeSecret.Phase?) throws -> TrustedSecret {
        var stored = StoredVolumeSecret()
        if let phase {
            stored.step = 1
            stored.phase = phase
            stored.previous = stored.newest
            stored.newest = StoredVolumeSecret.Version(number: 1, salt: "5a", imported: [id])
        }
        let made = TrustedSecret(hex: [UInt8](repeating: 48, count: 64), stored)
        return try #require(made)
    }

    @Test(arguments: [false, true])
    func serversAcceptTheClientsOfAdjacentPhases(isImported: Bool) throws {
        var head = VolumeHead(
            id: id, name: try VolumeName(validating: "gv0"), state: .started, generation: 1,
            bricksCount: 0, digest: "")
        if isImported { head.credentials = TrustedCredentials(username: "u", password: "p") }
        let volume = Volume(
            head: head, topology: Topology(layout: .distribute, bricks: []), options: [:])
        let old = try secret(nil).credentials(for: volume).username
        let new = try secret(.settled).credentials(for: volume).username
        #expect(old != new)
        #expect((old == "u") == isImported)
        let table: [(StoredVolumeSecret.Phase, String, String)] = [
            (.accepting, "\(old),\(new)", "top"), (.switching, "\(new),\(old)", "top-secret-1"),
            (.retiring, new, "top-secret-1"),
        ]
        for (phase, users, name) in table {
            let current = try secret(phase)
            var server = Xlator("top", "protocol/server")
            server["auth-path"] = "/b"
            server["auth.login./b.allow"] = current.credentials(for: volume).username
            var volfile = Volfile(xlators: [server])
            current.addAlternative(to: &volfile, of: volume)
            current.markGraph(&volfile, of: volume)
            #expect(volfile.xlators[0]["auth.login./b.allow"] == users)
            #expect(volfile.xlators[0].name == name)
        }
    }

    @Test func aRestoredStoreDoesNotBringBackTheOldSecret() throws {
        let (old, new) = try (secret(nil), secret(.settled))
        #expect(old.unlessOlder(than: new) == new)
        #expect(new.unlessOlder(than: old) == new)
    }

    @Test func onlyACertainExclusionBlocksTheReplacement() throws {
        let address = try #require(IPAddress("10.0.0.1"))
        for list in ["*", "10.0.*", "10.1.0.1,10.0.0.0/24", "h1", "/a(10.0.0.1)"] {
            #expect(SecretReadiness.mayAdmit(address, list), "\(list)")
        }
        for list in ["none", "10.1.*", "10.0.0.11", "/a(10.0.0.2|10.2.0.0/16)"] {
            #expect(!SecretReadiness.mayAdmit(address, list), "\(list)")
        }
    }
}

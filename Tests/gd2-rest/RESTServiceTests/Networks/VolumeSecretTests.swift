import GlusterModel
import StoreAPI
import TemporaryFolder
import Testing

@testable import RESTControl

@Suite struct VolumeSecretTests {
    @Test func forceDoesNotHideBricksThatAcceptTheOldSecret() {
        var stored = StoredVolumeSecret()
        stored.begin(salt: "5a", imported: [])
        stored.isForced = true
        stored.advance()
        #expect(stored.phase == .switching && stored.isForced)
        stored.advance()
        #expect(stored.previous != nil && !stored.isForced)
        stored.advance()
        #expect(stored.previous == nil && stored.progress == nil)
    }

    @Test func anotherNodeTakesOverFromAnOfflineCoordinator() {
        let (first, second) = (PeerID(high: 0, low: 1), PeerID(high: 0, low: 2))
        var stored = StoredVolumeSecret()
        stored.coordinator = second
        #expect(stored.coordinator(among: [first, second]) == second)
        #expect(stored.coordinator(among: [first]) == first)
    }

    @Test func theCopyOutranksARestoredStore() throws {
        try TemporaryFolder.with { directory in
            var replaced = StoredVolumeSecret()
            replaced.begin(salt: "5a", imported: [])
            for stored in [replaced, StoredVolumeSecret()] {
                let found = try VolumeSecretRotation.newest(of: stored, andCopyAt: directory + "/c")
                #expect(found == replaced)
            }
        }
    }
}

import GlusterModel
import RESTAPI
import Testing

@testable import GlusterFront

@Suite struct PeerHostTests {
    private func peer(_ address: String, _ metadata: [String: String] = [:]) -> PeerInfo {
        PeerInfo(
            id: "3", name: "h3", peerAddresses: [], clientAddresses: [address], online: true,
            metadata: metadata)
    }

    @Test func namesThatDifferInCaseAreListedOnce() {
        let probes = Peer.metadata(probedAs: "h3").merging(Peer.metadata(probedAs: "H3")) { $1 }
        #expect(peer("h3:24007", probes).hosts == ["H3"])
        #expect(peer("h3:24007", probes).listedHosts == ["H3"])
    }

    /// Older servers omit the brackets.
    @Test(arguments: ["[fd00::3]:24007", "fd00::3:24007"])
    func anIPv6HostIsListedWithoutItsPort(address: String) {
        #expect(peer(address).hosts == ["fd00::3"])
    }
}

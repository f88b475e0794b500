import Certificates
import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing
import X509

@testable import StoreService

@Suite struct InstallationTests {
    private let old = Peer(
        id: PeerID(high: 1, low: 1), name: "h3", addresses: ["192.0.2.3"], clientAddresses: [])
    private let machine = Peer(
        id: PeerID(high: 2, low: 2), name: "h5", addresses: ["192.0.2.5"], clientAddresses: [])

    @Test func onlyEarlierMachinesAreRevoked() throws {
        let authority = try Authority(named: "ca", now: Date())
        let peer = Installation.record(
            of: old, on: machine, roots: [authority.certificate], unixSeconds: 100)
        func isRevoked(_ number: Int64, _ issuer: Authority) throws -> Bool {
            let certificate = try issuer.issue(
                to: KeyPair.newKey().publicKey, commonName: "\(old.id)",
                hosts: Installation.hosts(number) + ["h3"], now: Date())
            return Installation.isRevoked(certificate, of: peer)
        }
        let numbers: [Int64] = [0, 99, 100, 101]
        let verdicts = try numbers.map { try isRevoked($0, authority) }
        #expect(verdicts == [true, true, false, false])
        #expect(try !isRevoked(0, Authority(named: "ca", now: Date())))
    }

    @Test func theRecordKeepsTheIDAndZoneButNotTheOldAddress() {
        var before = old
        before.metadata["_zone"] = "rack2"
        (before.hasSetAddresses, before.installation) = (true, 500)
        let peer = Installation.record(of: before, on: machine, roots: [], unixSeconds: 1)
        #expect(peer.id == old.id && peer.metadata["_zone"] == "rack2")
        #expect(peer.addresses == machine.addresses && !peer.hasSetAddresses)
        #expect(peer.installation == 501 && peer.isInMaintenance && peer.replacedName == "h3")
    }

    @Test func aRenewedCertificateKeepsItsNumber() throws {
        try TemporaryFolder.with { folder in
            let files = ClusterCertificates(
                stateDirectory: folder, cluster: ClusterID(high: 1, low: 1))
            _ = try files.prepare(
                peer: old.id, hosts: Installation.hosts(7), isFounding: true, now: Date())
            let expiry = try #require(files.own).certificate.notValidAfter
            let isRenewed = try files.prepare(
                peer: old.id, hosts: ["h3"], isFounding: false, now: expiry)
            #expect(isRenewed && files.installation == 7)
        }
    }
}

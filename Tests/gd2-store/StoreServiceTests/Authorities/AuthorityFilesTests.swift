import Certificates
import Foundation
import GlusterModel
import Membership
import StoreAPI
import SwiftASN1
import TemporaryFolder
import Testing
import X509

@testable import StoreService

@Suite struct AuthorityFilesTests {
    private static let now = Date()

    /// Runs `body` with the certificates of a node that founded its cluster.
    private static func with(
        now: Date = now, _ body: (ClusterCertificates) throws -> Void
    ) throws {
        try TemporaryFolder.with { directory in
            let certificates = ClusterCertificates(
                stateDirectory: directory + "/state", cluster: ClusterID(high: 1, low: 1))
            _ = try certificates.prepare(
                peer: PeerID(high: 2, low: 2), hosts: ["h1"], isFounding: true, now: now)
            try body(certificates)
        }
    }

    private static func begun(_ certificates: ClusterCertificates) throws -> KnownRotation {
        func texts(_ name: String) throws -> [String] {
            try certificates.roots(name).map { try $0.serializeAsPEM().pemString }
        }
        let old = try StoredCARotation.Authorities(
            node: texts("node-ca"), member: texts("peer-ca"))
        return try KnownRotation(
            StoredCARotation(
                phase: .trusting, began: 0, old: old, new: certificates.makeNext(now: now)))
    }

    /// gd2-store checks every minute, and restarts whenever it issues a certificate.
    @Test func expiringCADoesNotCauseRepeatedRenewals() throws {
        let founded = Date(timeIntervalSince1970: 2_000_000_000)
        let refresh = { (certificates: ClusterCertificates, days: TimeInterval) in
            try certificates.prepare(
                peer: PeerID(high: 2, low: 2), hosts: ["h1"], isFounding: true,
                now: founded.addingTimeInterval(days * 86_400))
        }
        try Self.with(now: founded) { certificates in
            let days: [TimeInterval] = [0, 330, 340, 3_640, 3_640, 3_645, 3_651, 3_660]
            let made = try days.map { try refresh(certificates, $0) }
            #expect(made == [false, false, true, true, false, false, false, false])
        }
    }

    @Test func memberCertificateIsRenewedOnItsOwnDate() throws {
        let day = { (days: Double) in Date(timeIntervalSince1970: 2_000_000_000 + days * 86_400) }
        try Self.with(now: day(0)) { certificates in
            // The node becomes a member on day 100, and renews its other certificate on day 340.
            try TextFile.remove(certificates.path("peer.pem"))
            for days in [100.0, 340.0] {
                _ = try certificates.prepare(
                    peer: PeerID(high: 2, low: 2), hosts: ["h1"], isFounding: false, now: day(days))
            }
            #expect(!certificates.needsRenewal(now: day(430)))
            #expect(certificates.needsRenewal(now: day(440)))
        }
    }

    @Test func switchingToTheNewKeysLeavesNothingBehind() throws {
        try Self.with { certificates in
            let old = certificates.heldKeys.now
            let known = try Self.begun(certificates)
            let new: Set = [known.rotation.new.node, known.rotation.new.member]
            #expect(certificates.heldKeys.now == old && certificates.heldKeys.next == new)
            #expect(try !certificates.trust("node-ca", known.bothNode))
            #expect(try !certificates.trust("peer-ca", known.bothMember))
            #expect(certificates.heldKeys.now == old)
            // The step is repeated if it was interrupted after the key was written.
            let next = try certificates.nextTexts
            try certificates.takeNext(known.rotation.new)
            #expect(certificates.heldKeys.now == new && certificates.heldKeys.next.isEmpty)
            try certificates.keepNext(
                "node-ca", certificate: next.node.certificate, key: next.node.key)
            #expect(certificates.heldKeys.next.isEmpty, "it signs with that already")
            #expect(try certificates.trust("node-ca", [known.new.node]))
            #expect(certificates.issuer(of: "node", "node-ca") == "", "the old one is no root")
        }
    }

    @Test func doesNotAdoptKeysOfOtherCAs() throws {
        try Self.with { certificates in
            let old = certificates.heldKeys.now
            _ = try Self.begun(certificates)
            try certificates.takeNext(AuthorityNames(node: "00", member: "11"))
            #expect(certificates.heldKeys.now == old)
            try certificates.dropNext()
            #expect(certificates.heldKeys.next.isEmpty)
            try certificates.dropKeys(except: AuthorityNames(node: "00", member: "11"))
            #expect(certificates.heldKeys.now.isEmpty)
        }
    }

    /// Simulates a node that is no longer a member when the CAs are rotated.
    @Test func deletesKeysOfCAsThatAreNoLongerTrusted() throws {
        try Self.with { certificates in
            let known = try Self.begun(certificates)
            try certificates.dropNext()
            _ = try certificates.trust("node-ca", [known.new.node])
            try certificates.dropKeys(except: known.rotation.new)
            for name in ClusterCertificates.authorityNames {
                #expect(TextFile.read(certificates.path(name + ".key")) == nil)
            }
        }
    }

    @Test func etcdTrustFileIsNamedAfterItsContents() throws {
        try Self.with { certificates in
            let one = try certificates.freezeMemberTrust()
            #expect(try certificates.freezeMemberTrust() == one)
            let known = try Self.begun(certificates)
            _ = try certificates.trust("peer-ca", known.bothMember)
            let two = try certificates.freezeMemberTrust()
            #expect(one != two)
            #expect(CertificateBundle.read(certificates.path(one)).count == 1)
            try certificates.dropMemberTrust(except: two)
            #expect(CertificateBundle.read(certificates.path(one)).isEmpty)
            #expect(CertificateBundle.read(certificates.path(two)).count == 2)
        }
    }

    @Test func anUnreadableCAIsNotReplaced() throws {
        try Self.with { certificates in
            let file = certificates.path("node-ca.pem")
            let key = TextFile.read(certificates.path("node-ca.key"))
            // A link to itself is unreadable even for root.
            try FileManager.default.removeItem(atPath: file)
            try FileManager.default.createSymbolicLink(atPath: file, withDestinationPath: file)
            #expect(throws: (any Error).self) {
                try certificates.prepare(
                    peer: PeerID(high: 2, low: 2), hosts: ["h1"], isFounding: true, now: Self.now)
            }
            #expect(TextFile.read(certificates.path("node-ca.key")) == key)
        }
    }
}

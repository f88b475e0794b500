import Certificates
import FoundationEssentials
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import StoreTesting
import TemporaryFolder
import TestTiming
import Testing
import X509

@testable import RESTControl

@Suite struct HTTPSTests {
    private static func day(_ number: Double) -> Date {
        Date(timeIntervalSince1970: 2_000_000_000 + number * 86_400)
    }

    private static func spec() throws -> HTTPSFiles.Spec {
        let authority = try HTTPSAuthority(cluster: ClusterID(high: 1, low: 1), now: day(0))
        return HTTPSFiles.Spec(authority: authority, hosts: ["h1", "10.0.0.1", "::1"])
    }

    private static func issues(_ files: HTTPSFiles, _ spec: HTTPSFiles.Spec, on number: Double)
        throws -> Bool
    {
        let before = files.pair?.certificate
        return try files.prepare(spec, now: day(number)).certificate != before
    }

    @Test func certificateIsRenewedOnlyIfThatExtendsIt() throws {
        try TemporaryFolder.with { directory in
            let (files, spec) = (HTTPSFiles(directory: directory), try Self.spec())
            let days: [Double] = [0, 334, 336, 337, 3_640, 3_641, 3_660]
            let issued = try days.map { try Self.issues(files, spec, on: $0) }
            #expect(issued == [true, false, true, false, true, false, false])
        }
    }

    @Test func certificateMeetsApplesLimit() throws {
        try TemporaryFolder.with { directory in
            let files = HTTPSFiles(directory: directory)
            let leaf = try files.prepare(Self.spec(), now: Self.day(0)).certificate
            #expect(leaf.notValidAfter.timeIntervalSince(leaf.notValidBefore) < 825 * 86_400)
        }
    }

    @Test func certificateFollowsTheHostsAndTheCA() throws {
        try TemporaryFolder.with { directory in
            let files = HTTPSFiles(directory: directory)
            let first = try Self.spec()
            let temporary = HTTPSFiles.Spec(authority: nil, hosts: first.hosts)
            let moved = HTTPSFiles.Spec(authority: first.authority, hosts: ["h1", "10.0.0.2"])
            let replaced = HTTPSFiles.Spec(
                authority: try first.authority?.successor(now: Self.day(1)), hosts: moved.hosts)
            let specs = [temporary, temporary, first, moved, replaced, replaced]
            let issued = try specs.map { try Self.issues(files, $0, on: 1) }
            #expect(issued == [true, false, true, true, true, false])
        }
    }

    @Test func selfSignedCertificateStaysUntilItsRenewal() throws {
        try TemporaryFolder.with { directory in
            let (files, spec) = (HTTPSFiles(directory: directory), try Self.spec())
            try KeyPair.selfSigned(KeyPair.newKey(), named: "h1", now: Self.day(0))
                .save(directory, "https")
            let days: [Double] = [0, 334, 336]
            let issued = try days.map { try Self.issues(files, spec, on: $0) }
            #expect(issued == [false, false, true])
        }
    }

    @Test func theEarlierOfTwoFirstCAsWins() throws {
        let first = try #require(try Self.spec().authority)
        let second = try HTTPSAuthority(cluster: first.cluster, now: Self.day(1))
        let successor = try first.successor(now: Self.day(2))
        #expect(first.outranks(second) && !second.outranks(first))
        #expect(successor.outranks(first) && !first.outranks(first))
    }

    @Test func restoredStoreGetsTheNewestCABack() async throws {
        try await TemporaryFolder.with { directory in
            try await RESTFixture.with { rest in
                let node = HTTPSNode(
                    store: rest.store, mirror: rest.mirror,
                    gates: FeatureGates(store: rest.store, build: .current),
                    files: HTTPSFiles(directory: directory))
                let created = try await Self.published(by: node, rest)
                let newer = try #require(created).successor(now: Date())
                try node.files.save(newer)
                let restored = try await Self.published(by: node, rest)
                #expect(restored == newer)

                let foreign = try HTTPSAuthority(cluster: ClusterID(high: 9, low: 9), now: Date())
                try node.files.save(foreign.successor(now: Self.day(9_000)))
                let kept = try await Self.published(by: node, rest)
                #expect(kept == newer)
                #expect(node.files.authority == newer)
            }
        }
    }

    private static func published(by node: HTTPSNode, _ rest: RESTFixture) async throws
        -> HTTPSAuthority?
    {
        try await node.publish(node.identity(extraHosts: [], renews: true).report)
        let view = try await rest.mirror.wait(for: rest.store.revision, timeout: .untilTheTestEnds)
        return try HTTPSRecords(view: view).authority()
    }
}

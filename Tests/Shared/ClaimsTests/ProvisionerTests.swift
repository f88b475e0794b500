import FeatureAPI
import FoundationEssentials
import RESTAPI
import Synchronization
import Testing

@testable import Claims

@Suite struct ProvisionerTests {
    @Test(arguments: [true, false]) func aStaleHandleReachesNoLaterClaim(inPool: Bool) async throws
    {
        try await Site.with { site in
            let old = try await site.create("a", inPool: inPool).handle
            try await site.provisioner().delete(old)
            let new = try await site.create("a", inPool: inPool)
            try await site.provisioner().delete(old)
            #expect(try await site.provisioner().claims() == [new])
            let target = site.directory + "/target"
            let source = MountSource(old, servers: ["h1"])
            #expect(
                await failure { try await site.mounter().publish(source, at: target, flags: []) }
                    == .notFound)
            #expect(!FileManager.default.fileExists(atPath: target))
            #expect(
                await failure { try await site.create("b", inPool: inPool, from: .claim(old)) }
                    == .notFound)
        }
    }

    @Test(arguments: [true, false]) func anotherOwnersClaimIsLeftAlone(inPool: Bool) async throws {
        try await Site.with { site in
            let claim = try await site.create("a", inPool: inPool)
            let other = try site.provisioner(owner: "other")
            #expect(await failure { try await other.delete(claim.handle) } == .refused)
            #expect(try await other.claims() == [])
            #expect(try await site.provisioner().claims() == [claim])
        }
    }

    @Test func aVolumeWithoutItsOwnMarkIsNeitherAdoptedNorDeleted() async throws {
        try await Site.with { site in
            try await site.create("a", inPool: false)
            // An administrator's clone has the metadata of its source.
            let copied = site.cluster.current.volumes["k-a"]?.metadata ?? [:]
            for (name, metadata) in [("b", [:]), ("c", copied)] {
                try site.cluster.addStarted("k-" + name, metadata: metadata)
                let id = try #require(site.cluster.current.volumes["k-" + name]?.id)
                let provisioner = try site.provisioner()
                #expect(await failure { try await site.create(name, inPool: false) } == .exists)
                #expect(
                    await failure {
                        try await provisioner.delete(.volume(name: "k-" + name, id: id))
                    }
                        == .refused)
                try await provisioner.delete(.existing(volume: "k-" + name, path: ""))
                #expect(site.cluster.current.volumes["k-" + name]?.state == .started)
            }
        }
    }

    @Test(arguments: [true, false]) func namesWithTheSameKeyCollide(inPool: Bool) async throws {
        try await Site.with { site in
            try await site.create("a.b", inPool: inPool)
            let twin = String(try ClaimOwner(name: "", prefix: "k-").key("a.b").dropFirst(2))
            #expect(await failure { try await site.create(twin, inPool: inPool) } == .exists)
            #expect(try await site.provisioner().claim(named: twin) == nil)
        }
    }

    @Test(arguments: [true, false]) func anOutageIsNotADeletion(inPool: Bool) async throws {
        try await Site.with { site in
            let claim = try await site.create("a", inPool: inPool)
            site.cluster.change { $0.isReachable = false }
            #expect(
                await failure { try await site.provisioner().delete(claim.handle) } == .unavailable)
            site.cluster.change { $0.isReachable = true }
            site.host.state.withLock { $0.isReachable = false }
            #expect(
                await failure { try await site.provisioner().delete(claim.handle) }
                    == (inPool ? .unavailable : nil))
        }
    }

    @Test func deletionFollowsNoLinkAndSparesUnmarkedDirectories() async throws {
        try await Site.with { site in
            let (first, second) = (
                try await site.create("a", inPool: true), try await site.create("b", inPool: true)
            )
            let files = FileManager.default
            try site.write("x", to: site.path(second.handle) + "/file")
            try files.createSymbolicLink(
                atPath: site.path(first.handle) + "/link",
                withDestinationPath: site.path(second.handle))
            let claims = site.path(.existing(volume: "pool", path: "claims"))
            try files.createSymbolicLink(
                atPath: claims + "/k-c.1", withDestinationPath: site.path(second.handle) + "/..")
            try files.createDirectory(
                atPath: claims + "/k-d.1/data", withIntermediateDirectories: true)
            for forged in ["directory:pool:k-c:1", "directory:pool:k-d:1"] {
                let handle = try #require(ClaimHandle(forged))
                #expect(await failure { try await site.provisioner().delete(handle) } != nil)
            }
            try await site.provisioner().delete(first.handle)
            #expect(site.read(site.path(second.handle) + "/file") == "x")
            #expect(files.fileExists(atPath: claims + "/k-d.1/data"))
        }
    }

    @Test func anAdministratorsSnapshotBlocksDeletion() async throws {
        try await Site.with { site in
            let claim = try await site.create("a", inPool: false)
            let id = try #require(site.cluster.current.volumes["k-a"]?.id)
            try site.cluster.apply(.createSnapshot(SnapCreateReq(volume: id, name: "nightly")))
            #expect(await failure { try await site.provisioner().delete(claim.handle) } == .refused)
            let start = try #require(site.cluster.current.snapshots["nightly"]?.info.id.prefix(8))
            let forged = SnapshotHandle.snapshot(volume: "k-a", name: "nightly", id: String(start))
            #expect(
                await failure { try await site.provisioner().deleteSnapshot(forged) } == .refused)
            #expect(site.cluster.current.volumes["k-a"]?.state == .started)
        }
    }

    @Test func aCloneThatCannotGrowIsUndone() async throws {
        try await Site.with { site in
            let source = try await site.create("a", inPool: false).handle
            site.cluster.change { $0.largest = 450 * Site.mebibyte }
            #expect(
                await failure {
                    try await site.create("b", inPool: false, mebibytes: 500, from: .claim(source))
                } == .noSpace)
            #expect(site.leftovers == ["k-a"])
        }
    }

    @Test func aPoolWithAnOfflineSetIsNotCopied() async throws {
        try await Site.with { site in
            let source = try await site.create("a", inPool: true).handle
            site.cluster.change { $0.condition = "unavailable" }
            #expect(
                await failure { _ = try await site.provisioner().createSnapshot("s", of: source) }
                    == .unavailable)
        }
    }

    @Test(arguments: [true, false]) func aCopyKeepsItsKindAndSize(inPool: Bool) async throws {
        try await Site.with { site in
            let origin = ClaimOrigin.claim(try await site.create("a", inPool: inPool).handle)
            #expect(
                await failure { try await site.create("b", inPool: !inPool, from: origin) }
                    == .invalid)
            let copy = try await site.create("b", inPool: inPool, mebibytes: 1, from: origin)
            #expect(copy.bytes == 400 * Site.mebibyte)
            #expect(await failure { try await site.create("b", inPool: inPool) } == .exists)
        }
    }

    @Test(arguments: [(0, 1), (2, 2), (5, 3)])
    func replicasFollowTheNodes(nodes: Int, replicas: Int) async throws {
        try await Site.with { site in
            site.cluster.change { $0.nodes = nodes }
            let claim = try await site.create("a", inPool: false, mebibytes: 1)
            #expect(claim.bytes == 300 << 20)
            #expect(site.cluster.current.creations.map(\.replica) == [replicas])
        }
    }

    @Test func aPoolEnforcesQuotaButKeepsTheAdministratorsTimeouts() async throws {
        try await Site.with { site in
            site.cluster.change { $0.volumes["pool"]?.options["features.soft-timeout"] = "5" }
            #expect(
                await failure { try await site.create("a", inPool: true, mebibytes: 11 << 10) }
                    == .outOfRange)
            #expect(
                site.cluster.current.volumes["pool"]?.options == [
                    "features.quota": "on", "features.soft-timeout": "5",
                    "features.hard-timeout": "0",
                ])
            #expect(site.leftovers == [])
        }
    }
}

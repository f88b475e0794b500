import FeatureAPI
import Testing

@testable import Claims

@Suite struct VolumeQuotaTests {
    private static func create(_ site: Site, from origin: ClaimOrigin? = nil) async throws -> Claim
    {
        try await site.provisioner().create(
            ClaimRequest(
                name: "a", size: SizeRange(least: 500 * Site.mebibyte),
                parameters: ClaimParameters(["quota": "true"]), origin: origin))
    }

    @Test func aRepeatedCreationSetsTheLimit() async throws {
        try await Site.killingAtEveryStep(
            prepare: { _ in },
            operation: { site, _ in _ = try await Self.create(site) },
            check: { site, _ in
                let claim = try await Self.create(site)
                #expect(site.cluster.current.limits["/"] == claim.bytes)
            })
    }

    @Test func aRepeatedExpansionRaisesTheLimit() async throws {
        let size = SizeRange(least: 600 * Site.mebibyte)
        try await Site.killingAtEveryStep(
            prepare: { site in try await Self.create(site).handle },
            operation: { site, handle in _ = try await site.provisioner().expand(handle, to: size)
            },
            check: { site, handle in
                _ = try await site.provisioner().expand(handle, to: size)
                #expect(site.cluster.current.limits["/"] == size.least)
            })
    }

    @Test func aCloneGetsItsOwnLimitAfterTheCrawl() async throws {
        try await Site.with { site in
            let origin = ClaimOrigin.claim(try await site.create("source", inPool: false).handle)
            site.cluster.change { $0.crawl.state = .running }
            let kind = await failure { _ = try await Self.create(site, from: origin) }
            #expect(kind == .busy)
            #expect(site.cluster.current.limits.isEmpty)
            site.cluster.change { $0.crawl.state = .done }
            let clone = try await Self.create(site, from: origin)
            #expect(site.cluster.current.limits["/"] == clone.bytes)
        }
    }

    @Test func aPoolOrASizeIsRefused() {
        #expect(throws: ClaimError.self) { try ClaimParameters(["quota": "true", "pool": "p"]) }
        #expect(throws: ClaimError.self) { try ClaimParameters(["quota": "10G"]) }
    }
}

import RESTAPI
import Testing

@testable import Claims

@Suite struct CopyParameterTests {
    @Test func aCloneGetsItsOptionsButKeepsItsSharding() async throws {
        try await Site.with { site in
            let source = try await site.create("a", inPool: false)
            let request = ClaimRequest(
                name: "b", size: SizeRange(least: 0),
                parameters: try ClaimParameters(["options": "auth.allow=h1,features.shard=off"]),
                origin: .claim(source.handle))
            _ = try await site.provisioner().create(request)
            #expect(site.cluster.current.volumes["k-b"]?.options == ["auth.allow": "h1"])
        }
    }
}

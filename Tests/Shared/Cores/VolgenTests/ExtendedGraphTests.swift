import Formats
import GlusterModel
import Testing
import Volgen

@Suite struct ExtendedGraphTests {
    @Test(arguments: [("posix", "posix"), ("arbiter", "posix"), ("io-stats", "quota")])
    func userXlatorIsInsertedAtItsPosition(position: String, child: String) throws {
        let golden = try GoldenCase("distrep2x3")
        var volume = golden.volume
        volume.options["user.xlator.audit"] = position
        volume.options["user.xlator.audit.level"] = "2"
        let xlators = try Volgen().volfile(
            of: volume, for: .brick(index: 0), audience: Audience(isTrusted: true),
            context: golden.context
        ).xlators
        let index = try #require(xlators.firstIndex { $0.type == "user/audit" })
        #expect(xlators[index].subvolumes == ["\(volume.name)-\(child)"])
        #expect(xlators[index]["level"] == "2")
        #expect(xlators[index + 1].subvolumes == [xlators[index].name])
    }

    @Test func remoteThinClientGetsNoCredentials() throws {
        let golden = try GoldenCase("gfproxy")
        let volfile = try Volgen().volfile(
            of: golden.volume, for: .gfproxyClient, audience: Audience(isTrusted: false),
            context: golden.context)
        #expect(volfile.xlators.allSatisfy { $0["password"] == nil })
        #expect(VolfileID("gfproxy-client//gv0") == .client(volume: "gv0"))
    }

    @Test func snapdEnforcesNetworksNamesAndSquashing() throws {
        let golden = try GoldenCase("uss")
        var (volume, context) = (golden.volume, golden.context)
        volume.options["auth.ssl-allow"] = "c1"
        volume.options["server.root-squash"] = "on"
        context.limit = NetworkLimit(ranges: ["10.7.0.0/24"], hasTLS: false)
        var graph = Volgen().graph(of: volume, context: context)
        graph.addSnapd()
        let server = try #require(graph.xlators.last)
        #expect(server["auth.addr.snapd-uss.allow"] == "10.7.0.*")
        #expect(server["auth.login.snapd-uss.ssl-allow"] == "c1")
        #expect(server["root-squash"] == "on")
    }

    @Test func gfproxydEnforcesTheAddressLists() throws {
        let golden = try GoldenCase("gfproxy")
        var volume = golden.volume
        volume.options["auth.allow"] = "10.0.0.1"
        volume.options["auth.reject"] = "10.0.0.2"
        var graph = Volgen().graph(of: volume, context: golden.context)
        try graph.addRestrictedGfproxyServer()
        let server = try #require(graph.xlators.last)
        #expect(server["auth.addr.gfproxyd-gfproxy.allow"] == "10.0.0.1")
        #expect(server["auth.addr.gfproxyd-gfproxy.reject"] == "10.0.0.2")
    }
}

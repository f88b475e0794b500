import Formats
import GlusterModel
import Testing
import Volgen
import VolumeOptions

/// Tests/e2e/volfiles.sh compares whole volfiles with those of the installed glusterd.
@Suite struct ReleaseTests {
    @Test func version11GetsAnIPv6ServerWithTwoPorts() {
        let server = "fd00::2:24007"
        #expect(GlusterRelease.v11.forms(ofServer: server) == [server + ":24007", server])
        #expect(GlusterRelease.v11.forms(ofServer: "h2:24007") == ["h2:24007"])
        #expect(GlusterRelease.v10.forms(ofServer: server) == [server])
    }

    @Test(arguments: [("rep3", "true"), ("distrep2x3", nil)])
    func onlyVersion11BricksHaveSimpleQuota(name: String, noDistribute: String?) throws {
        let golden = try GoldenCase(name)
        let found = try [100_000, 110_000].map { opVersion in
            try Volgen().volfile(
                of: golden.volume, for: .brick(index: 0),
                audience: Audience(isTrusted: true, opVersion: opVersion), context: golden.context
            ).xlators.first { $0.type == "features/simple-quota" }
        }
        #expect(found[0] == nil)
        let quota = try #require(found[1])
        #expect(quota.subvolumes == ["\(golden.volume.name)-locks"])
        #expect(quota["pass-through"] == "true")
        #expect(quota["no-distribute"] == noDistribute)
    }

    @Test(arguments: [
        ("cluster.rmdir-optimize", 11), ("feature.simple-quota-pass-through", 11),
        ("feature.simple-quota.use-backend", 11), ("cluster.readdir-failover", 10),
    ])
    func someOptionsBelongToOneRelease(key: String, major: Int) {
        let accepting = GlusterRelease.supported.filter { release in
            var table = OptionTable.standard
            table.release = release
            return (try? table.validate(key, "off")) != nil
        }
        #expect(accepting.map(\.major) == [major])
    }

    @Test func version11ClientsGetSendGIDsOnlyIfItIsSet() throws {
        let golden = try GoldenCase("rep3")
        func written(_ volume: Volume, _ opVersion: Int) throws -> String? {
            try Volgen().volfile(
                of: volume, for: .client, audience: Audience(isTrusted: true, opVersion: opVersion),
                context: golden.context
            ).xlators[0]["send-gids"]
        }
        var volume = golden.volume
        #expect(try written(volume, 100_000) == "true")
        #expect(try written(volume, 110_000) == nil)
        volume.options["client.send-gids"] = "on"
        volume.noteSpellings(["client.send-gids": "yes"])
        #expect(try written(volume, 110_000) == "yes")
        volume.options["server.manage-gids"] = "on"
        #expect(try written(volume, 110_000) == "false")
    }

    @Test func tuningDefaultsDoNotLockOutOldClients() throws {
        let golden = try GoldenCase("rep3")
        var volume = golden.volume
        volume.options = CreateOptions.options(for: volume.topology.layout)
        let refusal = #expect(throws: VolgenError.self) {
            try Volgen().volfile(
                of: volume, for: .client, audience: Audience(isTrusted: false, opVersion: 30_700),
                context: golden.context)
        }
        #expect(refusal?.description.contains("30800 for cluster.granular-entry-heal,") == true)
        volume.options["cluster.granular-entry-heal"] = "off"
        #expect(Volgen().clientOpVersion(of: volume) == 1)
    }
}

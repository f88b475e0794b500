import Formats
import GlusterModel
import Testing
import Volgen

@Suite struct SnapshotTests {
    @Test(arguments: [("on", "on", "off"), ("off", nil, "on")] as [(String, String?, String)])
    func aSnapshotIsReadOnlyAboveItsShards(shard: String, client: String?, brick: String) throws {
        let golden = try GoldenCase("distrep2x3")
        var volume = golden.volume
        volume.head.snapshot = ServedSnapshot(name: volume.name, id: volume.id, origin: volume.id)
        volume.options["features.read-only"] = "on"
        volume.options["features.shard"] = shard
        func readOnly(_ role: VolfileRole) throws -> String? {
            let volfile = try Volgen().volfile(
                of: volume, for: role, audience: Audience(isTrusted: true), context: golden.context)
            return volfile.xlators.first { $0.type == "features/read-only" }?["read-only"]
        }
        #expect(try readOnly(.client) == client)
        #expect(try readOnly(.brick(index: 0)) == brick)
    }
}

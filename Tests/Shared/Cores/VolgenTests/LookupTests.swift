import Formats
import GlusterModel
import Testing
import Volgen

@Suite struct LookupTests {
    @Test func aRebalanceDisablesLookupOptimizeByDefault() throws {
        let golden = try GoldenCase("distrep2x3")
        var volume = golden.volume
        func optimized() throws -> String? {
            let volfile = try Volgen().volfile(
                of: volume, for: .client, audience: Audience(isTrusted: true),
                context: golden.context)
            return volfile.xlators.first { $0.type == "cluster/distribute" }?["lookup-optimize"]
        }
        #expect(try optimized() == nil)
        let task = VolumeTask(id: "a", command: "start", startedMs: 0, for: volume.topology)
        volume.head.tasks = ["rebalance": task]
        #expect(try optimized() == "off")
        volume.options["cluster.lookup-optimize"] = "on"
        #expect(try optimized() == "on")
    }
}

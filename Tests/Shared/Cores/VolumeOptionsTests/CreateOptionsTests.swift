import GlusterModel
import Testing
import VolumeOptions

@Suite struct CreateOptionsTests {
    private static let replica = SubvolumeLayout.replicate(copies: 3, arbiter: false)
    private static let layouts = [.distribute, replica, .disperse(bricks: 3, redundancy: 1)]

    private func volume(_ options: [String: String], _ layout: SubvolumeLayout = replica) throws
        -> Volume
    {
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"),
            state: .created, generation: 1, bricksCount: 0, digest: "")
        return Volume(head: head, topology: Topology(layout: layout, bricks: []), options: options)
    }

    @Test(arguments: layouts)
    func suggestionsAreValidAndMatchANewVolume(layout: SubvolumeLayout) throws {
        let (old, new) = (try volume([:], layout), CreateOptions.options(for: layout))
        let suggested = CreateOptions.suggestions(for: old)
        #expect(suggested.count >= 4 && suggested.allSatisfy { new[$0.key] == $0.value })
        #expect(try OptionTable.standard.validate(suggested, of: old) == suggested)
        #expect(CreateOptions.suggestions(for: try volume(suggested, layout)).isEmpty)
        #expect(CreateOptions.suggestions(for: try volume(new, layout)).isEmpty)
    }

    @Test(arguments: [
        ("client.tcp-user-timeout", "client."), ("client.keepalive-count", "client."),
        ("server.keepalive-time", "server."), ("network.ping-timeout", "client."),
        ("network.ping-timeout", "server."), ("cluster.shd-max-threads", "cluster."),
        ("performance.least-prio-threads", "cluster."),
    ])
    func suggestionsRespectTheUsersValues(key: String, omitted: String) throws {
        let keys = CreateOptions.suggestions(for: try volume([key: "60"])).keys
        #expect(!keys.isEmpty && !keys.contains { $0.hasPrefix(omitted) })
    }

    @Test func aResetNeverShortensATimeoutWithoutItsKeepaliveTime() throws {
        let old = try volume(["client.tcp-user-timeout": "60"])
        #expect(CreateOptions.afterReset(of: old)["client.tcp-user-timeout"] == nil)
        let fast = try volume(try #require(OptionGroup.builtIn(named: "fast-failover")).options)
        #expect(CreateOptions.afterReset(of: fast) == CreateOptions.options(for: Self.replica))
    }

    @Test func aLayoutChangeKeepsTheTimeoutsAndAddsNone() {
        let new = CreateOptions.options(for: Self.replica)
        #expect(
            CreateOptions.options(new, from: Self.replica, to: .distribute)
                == CreateOptions.options(for: .distribute))
        let grown = CreateOptions.options([:], from: .distribute, to: Self.replica)
        #expect(grown["client.tcp-user-timeout"] == nil)
    }
}

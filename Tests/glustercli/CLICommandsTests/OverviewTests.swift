import FeatureAPI
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct OverviewTests {
    private static func peer(_ name: String, online: Bool = true) -> PeerInfo {
        PeerInfo(
            id: "id-\(name)", name: name, peerAddresses: [], clientAddresses: [], online: online,
            metadata: [:])
    }

    private static func volume(_ name: String, _ condition: String?, tolerates: Int = 1)
        -> VolumeHealthInfo
    {
        var info = VolumeHealthInfo(
            id: name, name: name, state: condition == nil ? "stopped" : "started")
        (info.condition, info.toleratedFailures) = (condition, tolerates)
        return info
    }

    private static func problem(_ code: String, _ kind: String, _ name: String?) -> FindingInfo {
        FindingInfo(
            code: code, severity: "error", kind: kind, name: name, why: "why", next: "do",
            command: "this")
    }

    private static let job = JobInfo(
        id: "j1", operation: "replace-brick", object: "volume/gv0", state: .running,
        progress: .init(done: 3, steps: 5, text: "3 of 5 steps"))

    @Test func devicesWithUnknownUsageAreCounted() {
        var overview = Overview(peers: [], volumes: [], jobs: [], problems: [])
        var capacity = DeviceCapacity()
        (capacity.devices, capacity.unmeasured) = (3, 1)
        (capacity.total, capacity.allocated, capacity.used) = (9 << 30, 6 << 30, 1 << 30)
        overview.capacity = capacity
        let line = "9.0 GiB total, 6.0 GiB allocated, 1.0 GiB used (usage unknown on 1 device)\n"
        #expect(overview.text.hasSuffix(line))
    }

    @Test func aHealthyClusterShowsItsCapacity() {
        var volume = Self.volume("gv0", "healthy")
        volume.size = SizeInfo(capacity: 4 << 30, used: 1 << 30, free: 3 << 30)
        volume.fullAt = 2_000_000_000
        let overview = Overview(
            peers: [Self.peer("h1"), Self.peer("h2")],
            volumes: [volume, Self.volume("gv1", nil)], jobs: [], problems: [])
        #expect(
            overview.text == """
                cluster is healthy: 2 nodes up, 1 volume started, 1 not started
                volume gv0: healthy, can tolerate 1 more node failure; 1.0 GiB of 4.0 GiB used, \
                will be full by 2033-05-18 at the current rate

                """)
        let busy = Overview(
            peers: [Self.peer("h1")], volumes: [], jobs: [Self.job], problems: [])
        #expect(
            busy.text == """
                cluster is healthy: 1 node up, 0 volumes started
                job j1: replace-brick volume/gv0, 3 of 5 steps

                """)
    }

    @Test func listsUnhealthyNodesAndVolumes() {
        var offline = Self.problem("BRICK_OFFLINE", "brick", "h2:/disk/gv0")
        offline.volume = "gv0"
        let overview = Overview(
            peers: [Self.peer("h1"), Self.peer("h2", online: false)],
            volumes: [
                Self.volume("gv0", "unavailable"), Self.volume("gv1", "degraded", tolerates: 0),
                Self.volume("all", "healthy"), Self.volume("gv3", nil),
            ], jobs: [],
            problems: [
                offline,
                Self.problem("HEALS_PENDING", "volume", "gv0"),
                Self.problem("HEALS_PENDING", "volume", "gv1"),
            ])
        #expect(overview.volumes.map(\.health) == ["degraded", "healing", "well", "well"])
        #expect(
            overview.text == """
                1 of 2 nodes up, 3 volumes started, 1 not started
                unreachable: h2
                volume gv0: unavailable
                volume gv1: degraded, cannot tolerate another node failure
                volume all: healthy, can tolerate 1 more node failure

                error BRICK_OFFLINE brick h2:/disk/gv0: why
                    do: this
                error HEALS_PENDING volume gv0: why
                    do: this
                error HEALS_PENDING volume gv1: why
                    do: this

                """)
    }

    /// A replica 2 volume always has a SPLIT_BRAIN_LAYOUT finding.
    @Test func currentFailuresTakePrecedenceOverLayoutRisks() {
        let overview = Overview(
            peers: [], volumes: [Self.volume("gv0", "unknown")], jobs: [],
            problems: [
                Self.problem("SPLIT_BRAIN_LAYOUT", "volume", "gv0"),
                Self.problem("BRICK_UNKNOWN", "volume", "gv0"),
            ])
        #expect(overview.volumes.map(\.health) == ["unknown"])
    }

    /// Hundreds of problems usually share one cause.
    @Test func truncatesTheProblemListToOnePage() {
        let overview = Overview(
            peers: [], volumes: [], jobs: [],
            problems: (0..<500).map { Self.problem("PEER_SILENT", "node", "h\($0)") })
        #expect(overview.text.split(separator: "\n").count == 2 * Overview.problemsShown + 2)
        #expect(overview.text.hasSuffix("490 more; run glustercli doctor to see all problems\n"))
    }
}

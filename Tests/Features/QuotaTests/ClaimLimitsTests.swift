import BrickFormat
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl

struct ClaimLimitsTests {
    @Test(arguments: ["gv0", "source"])
    func theLimitFollowsAClaimButNotItsClone(mark: String) async throws {
        let core = try QuotaVolumes(gfids: ["/": BrickDirectories.root])
        let (limits, node) = (ClaimLimits(), PeerID(high: 0, low: 1))
        for bytes in [1_000, 2_000] as [UInt64] {
            core.state.withLock { state in
                state.volume.head.metadata = ["claim.quota": mark, "claim.state": "ready"]
                state.volume.topology.bricks[0].space = BrickSpace(
                    device: "/d", provisioner: "btrfs", bytes: bytes)
            }
            for volume in try await limits.resized(on: node, core) {
                try await limits.update(volume, core)
            }
            let expected: Int64? = mark == "gv0" ? Int64(bytes) : nil
            #expect(try core.limits(BrickDirectories.root)?.size?.hard == expected)
            #expect(try await limits.resized(on: node, core).isEmpty)
        }
    }
}

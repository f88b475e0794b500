import FeatureAPI
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl
@testable import FeatureModel

@Suite struct BlockImageTests {
    @Test(arguments: ["", ".glusterfs", "../x", "a/b", "-f", "a b", "a\n", "é"])
    func rejectsNamesThatEscapeTheVolumeOrLookLikeFlags(name: String) {
        #expect(throws: GD2Error.self) {
            try BlockImage(BlockVolumeCreateReq(name: name, size: 1 << 30))
        }
    }

    @Test(arguments: [nil, 0, 299 << 20, UInt64.max])
    func impossibleSizesAreRefused(size: UInt64?) {
        #expect(throws: GD2Error.self) {
            try BlockImage(BlockVolumeCreateReq(name: "a", size: size))
        }
    }

    @Test(arguments: [("block_hosting_volume_1", true), ("copy", false)])
    func aCloneOfAHostingVolumeIsNeverDeletedAutomatically(name: String, isAutomatic: Bool) throws {
        var head = VolumeHead(
            id: VolumeID(high: 1, low: 1), name: try VolumeName(validating: name), state: .started,
            generation: 1, bricksCount: 0, digest: "")
        let topology = Topology(layout: .distribute, bricks: [])
        #expect(!BlockHosting.isAutomatic(Volume(head: head, topology: topology, options: [:])))
        head.metadata = ["block-hosting": "yes", "block-hosting-volume-auto-created": "yes"]
        #expect(
            BlockHosting.isAutomatic(Volume(head: head, topology: topology, options: [:]))
                == isAutomatic
        )
    }
}

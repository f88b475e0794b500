import GlusterModel
import StoreMirror
import Testing

@testable import RESTControl

struct SortedVolumesTests {
    @Test func theListFollowsEveryChange() throws {
        let sorted = SortedVolumes()
        var state = ClusterState()
        let (first, second) = (VolumeID(high: 0, low: 1), VolumeID(high: 0, low: 2))
        for (id, name) in [(first, "gv1"), (second, "gv0")] {
            let head = VolumeHead(
                id: id, name: try VolumeName(validating: name), state: .created, generation: 1,
                bricksCount: 0, digest: "")
            state.volumes[id] = Volume(
                head: head, topology: Topology(layout: .distribute, bricks: []), options: [:])
        }
        let ids: [VolumeID] = sorted.list(in: state).map(\.id)
        #expect(ids == [second, first])
        state.volumes[first]?.options["user.note"] = "new"
        #expect(sorted.list(in: state).last == state.volumes[first])
        #expect(sorted.list(in: state, onlyStarted: true).isEmpty)
        state.volumes[second]?.head.state = .started
        #expect(sorted.list(in: state, onlyStarted: true).map(\.id) == [second])
        state.volumes[second] = nil
        #expect(sorted.list(in: state, onlyStarted: true).isEmpty)
        #expect(sorted.list(in: state).count == 1)
    }
}

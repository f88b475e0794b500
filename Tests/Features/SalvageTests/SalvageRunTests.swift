import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct SalvageRunTests {
    @Test(arguments: [false, true])
    func aRestoredDeviceIsReplacedOnlyIfItsDiskIsGone(isGone: Bool) async throws {
        let site = try await DeviceSite(nodes: 1)
        var volume = try await site.create("gv0", gib) { $0.replica = nil }
        try await site.add(1, "/d1", 10 * gib) { $0.group = "gd2-old" }
        let path = try BrickPath(validating: "/srv/gd2-bricks/gd2-new/brick-1/brick")
        volume.topology.bricks[0].path = path
        volume.topology.bricks[0].space?.provisioner = "lvm"
        let label = BrickLabel(
            volume.topology.bricks[0], of: volume, cluster: ClusterID(high: 0, low: 1),
            epoch: Epoch(1), revision: 5)
        var found = LabelledBrick(label, on: DeviceSite.id(1), at: path)
        found.isAhead = true
        found.deviceBytes = 10 * gib
        var outcome = BrickSearch.Outcome()
        outcome.bricks = [found]
        let groups: Set<String> = isGone ? ["gd2-new"] : ["gd2-new", "gd2-old"]
        let responses: [String: any Sendable] = [
            SalvageCalls.groups.name: groups, SalvageCalls.search.name: outcome,
            SalvageCalls.label.name: label,
        ]
        site.state.withLock { $0.responses = responses }
        let message = await site.refusal {
            _ = try await SalvageRun(VolumeRecoverReq(), site).execute(for: site.call)
        }
        let stored: [String] = try await Device.table.all(site).values.compactMap(\.group)
        let expected: [String] = isGone ? ["gd2-new"] : ["gd2-old"]
        #expect(stored == expected, "\(message)")
    }
}

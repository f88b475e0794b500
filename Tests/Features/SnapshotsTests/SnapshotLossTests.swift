import Feature
import FeatureAPI
import RESTAPI
import Testing

@testable import FeatureControl

@Suite struct SnapshotLossTests {
    @Test(arguments: [1, 2, 3])
    func plansNameTheSnapshotsThatExpire(keep: Int) async throws {
        let core = try SnapshotVolumes()
        let call = RouteCall(caller: "test", parameters: [:])
        let names = ["day_GMT_2025_01_01_00_00_00", "day_GMT_2025_01_02_00_00_00"]
        for name in ["other"] + names {
            let spec = SnapCreateReq(volume: "gv0", name: name)
            try await SnapshotCreation(spec, core).execute(for: call)
        }
        let expected: [String] = names.prefix(3 - keep).map { "snapshot/\($0)" }
        let bodies: [String: any Sendable] = [
            "SnapshotScheduleSet": SnapSchedule(
                volume: "gv0", name: "day", every: "1d", keep: keep),
            "SnapshotCreate": SnapCreateReq(
                volume: "gv0", name: "day", hasTimestamp: true, keep: keep),
        ]
        let routes = ScheduleRoutes.all + SnapshotRoutes.all
        for (name, body) in bodies {
            let route = routes.first { $0.description.name == name }
            let plan = try await route?.plan?(body, call, core)
            let lost = plan?.losses.map(\.object)
            #expect(lost == expected, "\(name)")
        }
    }
}

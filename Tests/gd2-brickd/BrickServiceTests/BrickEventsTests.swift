import GlusterModel
import StoreAPI
import Testing

@testable import BrickService

@Suite struct BrickEventsTests {
    private static func report(_ bricks: (BrickReport.Phase, pid: Int32)...) -> VolumeReport {
        VolumeReport(
            volume: VolumeID(high: 1, low: 1), bootID: "", incarnation: .init(high: 1, low: 1),
            headRevision: 1, converged: true,
            bricks: bricks.enumerated().map { index, brick in
                BrickReport(
                    index: index, path: "/b\(index)", phase: brick.0, pid: brick.pid, port: 0,
                    failures: 0, message: brick.0 == .failed ? "no disk" : "")
            })
    }

    private static func events(_ old: VolumeReport, _ new: VolumeReport) throws -> [String] {
        BrickEvents(volume: try VolumeName(validating: "gv0"), node: "h1", old: old, new: new).all
            .map {
                "\($0.name) \($0.data["brick.path"] ?? "")"
            }
    }

    @Test func emitsEventsWhenBricksStopStartOrRestart() throws {
        let old = Self.report((.online, 10), (.online, 11), (.offline, 0), (.online, 13))
        let new = Self.report((.online, 10), (.online, 12), (.online, 14), (.failed, 0))
        #expect(
            try Self.events(old, new) == [
                "brick.disconnected /b1", "brick.connected /b1", "brick.connected /b2",
                "brick.disconnected /b3",
            ])
        #expect(try Self.events(new, new).isEmpty)
        let volume = try VolumeName(validating: "gv0")
        let reported = BrickEvents(volume: volume, node: "h1", old: old, new: new).all
        #expect(reported.last?.data["message"] == "no disk")
    }
}

import CLIClient
import RESTAPI
import Testing

@testable import FeatureCommands

@Suite struct VolumeStatusTests {
    @Test func unreachableNodesAreListedOnce() {
        let info = VolumeInfo(
            id: "i", name: "gv0", type: .distribute, state: .started, subvols: [])
        var status = VolumeStatus(info: info, online: true, size: SizeInfo())
        status.missingNodes = [
            MissingNode(peerID: "p3", name: "h3", message: "h3 does not answer since 12 s"),
            MissingNode(peerID: "p2", name: "h2", message: "gd2-brickd of h2 does not answer"),
        ]
        #expect(
            VolumeStatusCommand.missing([status, status]) == [
                "warning: gd2-brickd of h2 does not answer; showing the last reported status",
                "warning: h3 does not answer since 12 s; showing the last reported status",
            ])
    }

    @Test func brickStateOnAnUnreachableNodeIsUnknown() {
        let info = BrickInfo(
            id: "i", path: "/b", volumeID: "v", volumeName: "gv0", peerID: "p3", host: "h3",
            type: .brick)
        var brick = BrickStatus(info: info, online: true, pid: 7, port: 49_152)
        #expect(
            VolumeStatusCommand.row(brick) == ["gv0", "h3:/b", "yes", "49152", "7", "-", ""])
        brick.isStale = true
        (brick.online, brick.size) = (nil, nil)
        brick.message = "online as last reported: h3 does not answer since 12 s"
        #expect(
            VolumeStatusCommand.row(brick) == [
                "gv0", "h3:/b", "?", "?", "?", "?",
                "online as last reported: h3 does not answer since 12 s",
            ])
    }

    @Test func setStatusShowsWhetherClientsCanWrite() {
        let info = VolumeInfo(
            id: "i", name: "gv0", type: .replicate, state: .started, subvols: [])
        var status = VolumeStatus(info: info, online: true, size: SizeInfo())
        #expect(
            StatusPart.rows(status) == [["gv0", "-", "-", "-", "-", "no (volume not started)"]])
        status.sets = [
            SetStatus(bricks: 3, online: 2, unknown: 0, needed: 2),
            SetStatus(bricks: 3, online: 1, unknown: 1, needed: 2),
        ]
        #expect(
            StatusPart.rows(status) == [
                ["gv0", "1", "3", "2", "2", "yes"], ["gv0", "2", "3", "1", "2", "?"],
            ])
    }
}

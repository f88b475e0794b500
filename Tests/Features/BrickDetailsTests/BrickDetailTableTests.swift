import CLIClient
import FeatureAPI
import RESTAPI
import Testing

@testable import FeatureCommands

@Suite struct BrickDetailTableTests {
    private static func client(_ kind: String, _ port: Int) -> BrickClient {
        BrickClient(
            address: "h9:\(port)", kind: kind, readBytes: 2_048, writtenBytes: 5, opVersion: 1)
    }

    private static let bricks: [BrickDetail] = {
        var (first, second) = (BrickDetail(name: "h1:/a"), BrickDetail(name: "h2:/b"))
        first.clients = [client("fuse", 1), client("fuse", 2), client("glustershd", 3)]
        second.clients = [client("fuse", 4)]
        var dead = BrickDetail(name: "h3:/c")
        dead.message = "it does not run"
        return [first, second, dead]
    }()

    /// A client connects to every brick, but counts as one process.
    @Test func processesCountOnce() {
        #expect(
            BrickDetailTable.table("client-list", Self.bricks).rows == [
                ["fuse", "2"], ["glustershd", "1"], ["h3:/c", "it does not run"],
            ])
    }

    @Test func anUnavailableBrickShowsTheReason() {
        let rows = BrickDetailTable.table("connections", Self.bricks).rows
        #expect(rows.first == ["h1:/a", "h9:1", "fuse", "2.0 KiB", "5 B", "1"])
        #expect(rows.last == ["h3:/c", "it does not run"])
        #expect(
            BrickDetailTable.table("mem", [Self.bricks[2]]).rows == [["h3:/c", "it does not run"]])
    }

    @Test func mappedBlocksCountAsUsedMemory() {
        var brick = BrickDetail(name: "h1:/a")
        brick.memory = ["uordblks": 1_024, "hblkhd": 1_024, "fordblks": 7]
        #expect(BrickDetailTable.table("mem", [brick]).rows == [["h1:/a", "2.0 KiB", "7 B"]])
    }

    @Test func anIdleBrickHasNoCalls() {
        var brick = BrickDetail(name: "h1:/a")
        brick.calls = []
        #expect(
            BrickDetailTable.table("callpool", [brick]).rows == [["h1:/a", "no pending calls"]])
    }

    @Test func aClientOnTheLocalSocketIsShownAsLocalhost() {
        let client = ClientInfo(address: "unix", volfile: "gv0", isTrusted: true, opVersion: 1)
        #expect(StatusPart.text(of: [client]).contains("\nlocalhost "))
    }
}

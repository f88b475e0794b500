import FeatureAPI
import GD2Client
import GD2Error
import Testing

@testable import FeatureCommands

@Suite struct ProfileCommandsTests {
    /// The columns match the output of the gluster CLI.
    @Test func textMatchesGlusterOutput() {
        var info = BrickProfileInfo(brickName: "", name: "h1:/b")
        let call = { (hits: String, times: [String], percentage: String) in
            ProfileCall(
                hits: hits, average: times[0], shortest: times[1], longest: times[2],
                percentage: percentage)
        }
        info.cumulative = ProfileStats(
            duration: "12", dataRead: "0", dataWritten: "8192", interval: "-1", latency: 4_000,
            calls: [
                "WRITE": call("3", ["1000.000000", "500.000000", "2000.250000"], "75.0"),
                "LOOKUP": call("1", ["1000.0", "1000.0", "1000.0"], "25.0"),
                "FORGET": call("7", ["0", "0", "0"], "0.0"),
            ],
            blocks: [
                ProfileBlocks(size: 4_096, reads: 0, writes: 2),
                ProfileBlocks(size: 2_147_483_648, reads: 0, writes: 1),
            ])
        #expect(
            info.text(isCleared: false) == """
                Brick: h1:/b
                ------------
                Cumulative Stats:
                   Block Size:               4096b+          2147483648b+ 
                 No. of Reads:                    0                     0 
                No. of Writes:                    2                     1 
                 %-latency   Avg-latency   Min-Latency   Max-Latency   No. of calls         Fop
                 ---------   -----------   -----------   -----------   ------------        ----
                      0.00       0.00 ns       0.00 ns       0.00 ns              7      FORGET
                     25.00    1000.00 ns    1000.00 ns    1000.00 ns              1      LOOKUP
                     75.00    1000.00 ns     500.00 ns    2000.25 ns              3       WRITE
                 
                    Duration: 12 seconds
                   Data Read: 0 bytes
                Data Written: 8192 bytes
                 

                """)
        #expect(info.text(isCleared: true).hasSuffix("Cleared stats.\n\n"))
        info.message = "it does not run"
        #expect(info.text(isCleared: true).hasSuffix("it does not run\n\n"))
    }

    @Test func filesKeepTheirOrderAndNewlinesAreEscaped() {
        var info = BrickTopInfo(
            name: "h1:/b",
            files: [
                TopFile(path: "/a", value: 9, seconds: nil),
                TopFile(path: "/b\nc", value: 1, seconds: nil),
            ])
        info.open = OpenFiles(now: 2, most: 5, mostAt: "2026-12-23")
        #expect(
            info.text("open") == """
                Brick: h1:/b
                Current open fds: 2, Max open fds: 5, Max openfd time: 2026-12-23
                Count\t\tfilename
                =======================
                9\t\t/a
                1\t\t/b\\nc

                """)
    }

    @Test(
        arguments: [
            (["open"], "open", ""), (["READ", "list-cnt", "5"], "read", "?list-cnt=5"),
            (
                ["write-perf", "bs", "4096", "count", "10", "brick", "h1:/b&x"], "write-perf",
                "?bs=4096&count=10&brick=h1%3A%2Fb%26x"
            ),
        ] as [([String], String, String)])
    func topAcceptsGlusterArguments(arguments: [String], operation: String, query: String) throws {
        #expect(
            try TopArguments(arguments).request("gv0").path
                == "/v1/volumes/gv0/top/\(operation)\(query)")
    }

    @Test(arguments: [["op/en"], ["open", "list-cnt"], ["open", "5"]])
    func otherWordsOfTopAreRefused(arguments: [String]) {
        #expect(throws: GD2Error.self) { try TopArguments(arguments) }
    }

    @Test func profileTakesTheWordsOfGluster() throws {
        #expect(try VolumeProfile.option(["info"]) == "info")
        #expect(
            try VolumeProfile.option(["Info", "incremental", "peek"]) == "info-incremental-peek")
        #expect(throws: GD2Error.self) { try VolumeProfile.option(["info", "nfs"]) }
    }
}

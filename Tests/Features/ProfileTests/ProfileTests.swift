import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl

/// Covers profile requests to bricks and their responses.
@Suite struct ProfileTests {
    /// A response from a GlusterFS 10.3 brick.
    private static let values = [
        "info-op": "1", "cumulative": "-1", "interval": "0", "-1-duration": "12",
        "-1-total-read": "0", "-1-total-write": "8192", "-1-write-4096": "2",
        "-1-write--2147483648": "1", "-1-13-hits": "3", "-1-13-avglatency": "1000.000000",
        "-1-13-minlatency": "500.000000", "-1-13-maxlatency": "2000.250000", "-1-27-hits": "1",
        "-1-27-avglatency": "1000.000000", "-1-27-minlatency": "1000.000000",
        "-1-27-maxlatency": "1000.000000", "-1-41-hits": "7", "0-duration": "3",
        "0-total-read": "1", "0-total-write": "0",
    ]

    @Test func parsesCallNamesAndPercentages() throws {
        let stats = IOStats(values: Self.values)
        let all = try #require(stats.cumulative)
        #expect(all.duration == "12" && all.dataWritten == "8192" && all.latency == 4_000)
        let calls = try #require(all.calls)
        #expect(Set(calls.keys) == ["WRITE", "LOOKUP", "FORGET"])
        #expect(calls["WRITE"]?.hits == "3" && calls["WRITE"]?.percentage == "75.0")
        #expect(calls["FORGET"]?.average == "0" && calls["FORGET"]?.percentage == "0.0")
        #expect(
            all.blocks == [
                ProfileBlocks(size: 4_096, reads: 0, writes: 2),
                ProfileBlocks(size: 2_147_483_648, reads: 0, writes: 1),
            ])
        #expect(stats.interval?.dataRead == "1" && stats.interval?.calls?.isEmpty == true)
        #expect(IOStats(values: [:]).cumulative == nil && IOStats(values: [:]).files.isEmpty)
    }

    @Test func filesKeepTheirOrder() {
        let stats = IOStats(values: [
            "members": "2", "filename-1": "/a", "value-1": "9", "time-sec-1": "1700000000",
            "filename-2": "/b", "value-2": "1", "current-open": "2", "max-open": "5",
            "max-openfd-time": "2026-12-23", "top-op": "1", "throughput": "12.500000",
        ])
        #expect(stats.files.map(\.path) == ["/a", "/b"] && stats.files[0].seconds == 1_700_000_000)
        #expect(stats.open == OpenFiles(now: 2, most: 5, mostAt: "2026-12-23"))
        #expect(stats.throughput == 12.5)
    }

    private static func spec(_ operation: String, _ query: [String: String]) throws -> TopSpec {
        try TopSpec(
            RouteCall(
                caller: "", parameters: ["volume": "gv0", "operation": operation], query: query))
    }

    @Test func requestsUseGlusterOperationNumbers() throws {
        #expect(try Self.spec("open", [:]).input == ["top-op": "1", "list-cnt": "100"])
        #expect(try Self.spec("clear", [:]).input == ["clear-stats": "on"])
        let measured = try Self.spec("write-perf", ["bs": "4096", "count": "2", "list-cnt": "0"])
        #expect(
            measured.input == ["top-op": "7", "list-cnt": "0", "blk-size": "4096", "blk-cnt": "2"])
    }

    @Test(
        arguments: [
            ("close", [:]), ("open", ["list-cnt": "101"]), ("open", ["list-cnt": "-1"]),
            ("open", ["bs": "1", "count": "1"]), ("read-perf", ["bs": "4096"]),
            ("read-perf", ["bs": "1048576", "count": "1000"]),
            ("read-perf", ["bs": "0", "count": "1"]),
            ("read-perf", ["bs": "9223372036854775807", "count": "9"]),
        ] as [(String, [String: String])])
    func whatBricksCannotDoIsNotAsked(operation: String, query: [String: String]) {
        #expect(throws: GD2Error.self) { try Self.spec(operation, query) }
    }
}

import Formats
import GlusterRPC
import Seeded
import Testing

@Suite struct CLIRequestTests {
    private func body(_ values: [String: String]) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(opaque: GlusterDict(texts: values).bytes)
        return xdr.bytes
    }

    private func decode(_ procedure: UInt32, _ body: [UInt8]) throws -> CLIRequest? {
        var xdr = XDRReader(body)
        return try CLIRequest.decode(procedure: procedure, from: &xdr)
    }

    private func values(ofFailure bytes: [UInt8]) throws -> GlusterDict {
        var xdr = XDRReader(bytes)
        let result = try xdr.int32()
        #expect(result == -1)
        _ = try xdr.int32()
        _ = try xdr.string(limit: 100)
        return try GlusterDict(try xdr.opaque(limit: 1_000))
    }

    @Test func queriesAreDecoded() throws {
        #expect(try decode(3, [0, 0, 0, 2, 0, 0, 0, 0]) == .peers(includesSelf: true))
        #expect(try decode(5, body(["flags": "2", "volname": "gv0"])) == .volume("gv0"))
        #expect(try decode(5, body(["flags": "3"])) == .volumeAfter(nil))
        let status = CLIRequest.Status(command: 0x1140, volume: "gv0")
        #expect(try decode(27, body(["cmd": "4416", "volname": "gv0"])) == .status(status))
        #expect(status.isTasksOnly && !status.isDetailed && status.daemonFlag == 0x1000)
    }

    @Test func changesAndIncompleteQueriesAreRejected() throws {
        #expect(try decode(9, body(["volname": "gv0"])) == nil)
        #expect(try decode(5, body(["flags": "2"])) == nil)
        #expect(try decode(27, body(["cmd": "256"])) == nil)
    }

    @Test func failedListingCausesASecondCallThatFails() throws {
        let first = try values(ofFailure: CLIRequest.volumeAfter(nil).failure("no"))
        let name = try #require(first.text("volume0.name"))
        #expect(try decode(5, body(["flags": "3", "volname": name])) == nil)
    }

    @Test func failedQueryDoesNotReportAMissingVolume() throws {
        #expect(try values(ofFailure: CLIRequest.volume("gv0").failure("no")).number("count") != 0)
        #expect(try values(ofFailure: CLIReply.noVolume).number("count") == 0)
    }

    @Test(arguments: [1, 2, 3] as [UInt64]) func damagedRequestsDoNotCrash(seed: UInt64) {
        var random = SplitMix(seed: seed)
        let valid = body(["flags": "2", "cmd": "256", "volname": "gv0"])
        for _ in 0..<500 {
            for procedure in [3, 5, 27] as [UInt32] {
                _ = try? decode(procedure, random.bend(valid))
            }
        }
    }
}

import BrickAPI
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import SwiftProtobuf
import Synchronization
import Testing

@testable import BrickService

@Suite struct NodeHandlersTests {
    private struct Tools: QuietNode {
        let peer = PeerID(high: 1, low: 1)
    }

    private static let answers = NodeHandlers(
        [
            NodeHandler(NodeQuery<Int, String>("demo.repeat")) { count, tools throws(GD2Error) in
                guard count >= 0 else { throw GD2Error(.invalid, "\(count) is negative") }
                return String(repeating: "x", count: count) + "\(tools.peer.low)"
            }
        ], tools: Tools())

    private static func ask(_ query: String, _ argument: String) async -> Gd2_Brick_V1_AskReply {
        await answers.reply(
            to: .with {
                $0.question = query
                $0.argument = Data(argument.utf8)
            })
    }

    @Test func respondsToAKnownQuery() async throws {
        let reply = await Self.ask("demo.repeat", "2")
        #expect(String(decoding: reply.answer, as: UTF8.self) == #""xx1""#)
        #expect(reply.error.isEmpty && !reply.unknown)
    }

    @Test func refusesCallsOnceThePeerIDHasChanged() async {
        let calls = Mutex(0)
        let handler = NodeHandler(NodeQuery<Int, Bool>("demo.join")) { _, _ in
            calls.withLock { $0 += 1 }
            return true
        }
        // The ID changes during the second call.
        let handlers = NodeHandlers([handler], tools: Tools()) {
            PeerID(high: 1, low: calls.withLock { $0 < 2 ? 1 : 2 })
        }
        var codes: [ErrorCode?] = []
        for _ in 1...3 {
            let reply = await handlers.reply(
                to: .with { ($0.question, $0.argument) = ("demo.join", Data("1".utf8)) })
            codes.append(ErrorCode(rawValue: reply.code))
        }
        #expect(codes == [nil, .unavailable, .unavailable])
        #expect(calls.withLock { $0 } == 2)
    }

    @Test func eachActionHasItsOwnCallers() {
        let handlers = NodeHandlers(
            [
                NodeHandler(CertificateCalls.issue) { _, _ throws(GD2Error) in
                    throw GD2Error(.internal, "unused")
                },
                NodeHandler(StartCalls.hurry) { _, _ in true },
            ], tools: Tools())
        #expect(handlers.source(of: "certificates.issue").programs == ["admin", "gd2-rest"])
        #expect(handlers.source(of: "starts.hurry").programs == ["admin", "gd2-pmap"])
        #expect(!handlers.source(of: "unknown").programs.contains("gd2-pmap"))
    }

    @Test func reportsAnUnknownQuery() async {
        #expect(await Self.ask("demo.other", "2").unknown)
        #expect(
            await NodeHandlers([], tools: Tools()).reply(to: .with { $0.question = "demo.repeat" })
                .unknown)
    }

    @Test(arguments: [
        ("-1", ErrorCode.invalid, "-1 is negative"),
        ("{", .invalid, "cannot decode the arguments of demo.repeat"),
        (
            String(repeating: " ", count: Limits.callBytes) + "1", .tooLarge,
            "the demo.repeat request is too large (\(Limits.callBytes + 1) bytes"
        ),
        ("\(Limits.answerBytes)", .tooLarge, "the demo.repeat response is too large ("),
    ])
    func failureHasCodeAndReason(argument: String, code: ErrorCode, text: String) async {
        let reply = await Self.ask("demo.repeat", argument)
        #expect(reply.code == code.rawValue)
        #expect(reply.error.hasPrefix(text), "\(reply.error)")
        #expect(reply.answer.isEmpty && !reply.unknown)
    }
}

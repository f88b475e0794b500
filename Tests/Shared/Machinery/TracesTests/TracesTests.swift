import GlusterModel
import Seeded
import Testing

@testable import Traces

@Suite struct TracesTests {
    private static let ids = "0123456789abcdef01234567c0000000-00000000000000a1"

    @Test(arguments: [
        ("00-\(ids)-01", true), ("01-\(ids)-03-more", true), ("00-\(ids)-01-more", false),
        ("ff-\(ids)-01", false),
        ("00-\(ids.uppercased())-01", false), ("00-\(ids.dropLast(2))00-01", false), ("", false),
    ])
    func headerIsParsedAccordingToTheStandard(header: String, isValid: Bool) {
        #expect(TraceContext(header: header)?.description == (isValid ? "00-\(Self.ids)-01" : nil))
    }

    @Test(arguments: [UInt64(1), 2, 3]) func damagedHeaderIsRefusedOrKeepsItsIDs(seed: UInt64) {
        var random = SplitMix(seed: seed)
        for _ in 0..<1_000 {
            var bytes = Array("00-\(Self.ids)-01".utf8)
            bytes[Int.random(in: bytes.indices, using: &random)] = .random(
                in: 0...255, using: &random)
            guard let read = TraceContext(header: String(decoding: bytes, as: UTF8.self)) else {
                continue
            }
            #expect(Array(read.description.utf8)[2..<53] == bytes[2..<53])
        }
    }

    @Test func samplingFollowsTheTraceAndItsCaller() throws {
        let child = TraceContext(below: TraceContext(header: "00-\(Self.ids)-01"))
        #expect(child.isAmong(0.76) && !child.isAmong(0.75))
        #expect(!TraceContext(below: TraceContext(header: "00-\(Self.ids)-00")).isAmong(1))
    }

    @Test func onlyWorkWithinATraceIsRecorded() async {
        let (queue, root) = (SpanQueue(), Span("root", below: nil))
        await SpanQueue.$shared.withValue(queue) {
            await traced("outside") {}
            await root.run { _ = try? await traced("inside") { throw CancellationError() } }
        }
        let request = OTLP.request(queue.take(), program: "p", host: "h")
        let spans = request["resourceSpans"].elements.flatMap(\.["scopeSpans"].elements).flatMap(
            \.["spans"].elements)
        #expect(spans.map(\.["name"]) == ["inside", "root"])
        #expect(spans.map(\.["parentSpanId"].text) == [root.context.span, ""])
        #expect(spans.map(\.["status"]["code"]) == [2, .null])
    }

    @Test func exportedSpansAreRedacted() {
        var span = Span("whsec_AAAA", below: nil)
        span.attributes["url.path"] = "/v1/jobs/whsec_AAAA"
        span.error = "job whsec_AAAA does not exist"
        let text = String(reflecting: OTLP.request([span], program: "gd2-rest", host: "h1"))
        #expect(text.contains("whsec_(hidden)") && !text.contains("whsec_AAAA"))
    }
}

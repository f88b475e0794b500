import FoundationEssentials
import GD2Error
import Seeded
import Testing
import Transaction

extension Cause {
    /// A failure for tests in which the reason does not matter.
    static func no(_ why: String = "no") -> Cause { .failed(.conflict, why) }
}

@Suite struct CauseTests {
    /// A phase in the format of the first version.
    private struct OldPhase: Codable, Equatable {
        var name: String
        var step: Int
        var cause: String
    }

    private static func encode(_ value: some Encodable) throws -> Data {
        try JSONEncoder().encode(value)
    }

    private static func decode<Value: Decodable>(
        _ type: Value.Type, _ data: Data
    ) throws -> Value {
        try JSONDecoder().decode(type, from: data)
    }

    /// Causes as the first version writes them.
    private static let texts: [(String, Cause)] = [
        ("conflict/2: /b: it is not empty", .failed(.conflict, "/b: it is not empty", step: 2)),
        ("timed-out: no answer", .failed(.timedOut, "no answer")),
        ("cancelled: cancelled by uid 0", .cancelled(by: "uid 0")),
        ("its coordinator died", .coordinatorLost),
        ("something else: it broke", .failed(.internal, "something else: it broke")),
        ("", .failed(.internal, "")),
    ]

    @Test(arguments: texts) func decodesCausesFromTheFirstVersion(text: String, cause: Cause) throws
    {
        let old = try Self.encode(OldPhase(name: "undoing", step: 1, cause: text))
        #expect(try Self.decode(Phase.self, old) == .undoing(step: 1, cause: cause))
    }

    @Test(arguments: texts.prefix(4)) func theFirstVersionDecodesCurrentCauses(
        text: String, cause: Cause
    ) throws {
        let new = try Self.encode(Phase.undoing(step: 1, cause: cause))
        let old = try Self.decode(OldPhase.self, new)
        #expect(old == OldPhase(name: "undoing", step: 1, cause: text))
    }

    @Test func anUnknownReasonFallsBackToTheText() throws {
        let text = #"{"name":"undoing","step":0,"cause":"conflict: no","reason":{"moon":"full"}}"#
        let phase = try Self.decode(Phase.self, Data(text.utf8))
        #expect(phase == .undoing(step: 0, cause: .failed(.conflict, "no")))
    }

    /// The cause also survives a rewrite by the first version, which keeps only the text.
    @Test(arguments: 1...200 as ClosedRange<UInt64>) func everyCauseRoundTrips(seed: UInt64) throws
    {
        var random = SplitMix(seed: seed)
        let cause = Self.cause(&random)
        let phase = Phase.undoing(step: 3, cause: cause)
        let new = try Self.encode(phase)
        #expect(try Self.decode(Phase.self, new) == phase)
        let old = try Self.encode(Self.decode(OldPhase.self, new))
        #expect(try Self.decode(Phase.self, old) == phase)
    }

    private static func cause(_ random: inout SplitMix) -> Cause {
        let parts = ["a", "/", ": ", ":", " ", "conflict", "cancelled", "\n", "ü", "\"", "0", ""]
        let text = (0..<Int.random(in: 0...6, using: &random))
            .map { _ in parts.randomElement(using: &random) ?? "" }.joined()
        switch random.next() % 5 {
        case 0: return .coordinatorLost
        case 1: return .cancelled(by: text)
        default:
            let code = ErrorCode.allCases.randomElement(using: &random) ?? .internal
            return .failed(
                code, text,
                step: Bool.random(using: &random) ? Int.random(in: 0..<99, using: &random) : nil)
        }
    }
}

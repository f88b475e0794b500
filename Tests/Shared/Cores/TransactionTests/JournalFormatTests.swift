import FoundationEssentials
import GlusterModel
import Testing
import Transaction

/// Journals as the first version wrote them: nodes of both versions read and write them while a
/// cluster is upgraded.
@Suite struct JournalFormatTests {
    private static let peer = "00000000-0000-0000-0000-000000000002"

    private static func step(_ name: String, _ path: String) -> String {
        #"{"action":"\#(name)","arguments":{"bricks":[{"#
            + #""id":"00000000-0000-0000-0000-000000000004","index":0,"#
            + #""isArbiter":false,"path":"\#(path)","peer":"\#(peer)"}],"flags":{"#
            + #""allow-mount-as-brick":false,"allow-root-dir":false,"create-brick-dir":false,"#
            + #""force":false,"reuse-bricks":true},"name":"gv0","#
            + #""volume":"00000000-0000-0000-0000-000000000003"},"peer":"\#(peer)"}"#
    }

    private static func record(
        _ operation: String, _ phase: String, _ steps: String, generation: String = ""
    ) -> String {
        #"{"fence":{"epoch":1,"token":7},\#(generation)"#
            + #""id":"00000000-0000-0000-0000-000000000001","lock":"volume/gv0","#
            + #""operation":"\#(operation)","owner":"00000000-0000-0000-0000-000000000005","#
            + #""phase":{\#(phase)},"schema":1,"steps":[\#(steps)]}"#
    }

    private static let create = record(
        "create-volume", #""name":"running","step":0"#, step("prepare-bricks", "/b/x"))
    private static let delete = record(
        "delete-volume", #""name":"committed","step":0"#, step("remove-bricks", "/b/x"))
    private static let replace = record(
        "replace-brick", #""name":"running","step":0"#,
        step("prepare-replacement", "/b/y") + "," + step("remove-bricks", "/b/x"),
        generation: #""generation":2,"#)

    private static func encode(_ value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }

    private static func decode<Value: Decodable>(
        _ type: Value.Type, _ text: String
    ) throws -> Value {
        try JSONDecoder().decode(type, from: Data(text.utf8))
    }

    private static func arguments() throws -> BrickArguments {
        let record = try decode(TransactionRecord.self, create)
        return try #require(record.steps.first).arguments
    }

    @Test(arguments: [create, delete, replace])
    func firstVersionJournalsRoundTripExactly(text: String) throws {
        #expect(try Self.encode(Self.decode(TransactionRecord.self, text)) == text)
    }

    @Test func firstVersionStepsKeepTheirOrder() throws {
        let record = try Self.decode(TransactionRecord.self, Self.replace)
        #expect(record.steps.map(\.name) == [.prepareReplacement, .removeBricks])
        #expect(record.steps.map(\.isAfterCommit) == [false, true])
        #expect(record.steps.map(\.stage) == [0, 0])
        let built = Step(
            name: .removeBricks, peer: record.steps[1].peer, arguments: record.steps[1].arguments)
        #expect(built == record.steps[1])
    }

    @Test func anUndoDeletesTheGenerationThatWasWritten() throws {
        let written = try [Self.create, Self.delete, Self.replace].map {
            try Self.decode(TransactionRecord.self, $0).writtenGeneration
        }
        #expect(written == [1, nil, 2])
    }

    @Test func firstVersionPendingCleanupsRoundTripExactly() throws {
        let text =
            #"{"fence":{"epoch":1,"token":7},"isUndo":true,"lock":"volume/gv0","number":0,"#
            + #""operation":"replace-brick","schema":1,"sinceMs":9,"step":"#
            + Self.step("prepare-replacement", "/b/y")
            + #","transaction":"00000000-0000-0000-0000-000000000001"}"#
        #expect(try Self.encode(Self.decode(PendingCleanup.self, text)) == text)
    }

    @Test func aFeatureStepRoundTrips() throws {
        let step = Step(
            name: StepName(rawValue: "barrier-off"), peer: PeerID(high: 0, low: 2),
            arguments: try Self.arguments(), stage: 2, isAfterCommit: true,
            input: .object(["timeout": .integer(5)]))
        let text = try Self.encode(step)
        #expect(text.contains(#""input":{"timeout":5},"isAfterCommit":true"#))
        #expect(text.contains(#""stage":2"#))
        #expect(try Self.decode(Step.self, text) == step)
    }

    @Test func stepsAreStoredInTheOrderOfTheirStages() throws {
        let arguments = try Self.arguments()
        let steps = [1, 2].flatMap { peer in
            [("on", 0, false), ("late", 0, true), ("off", 2, false), ("take", 1, false)].map {
                Step(
                    name: StepName(rawValue: "\($0.0)\(peer)"), peer: PeerID(high: 0, low: peer),
                    arguments: arguments, stage: $0.1, isAfterCommit: $0.2)
            }
        }
        var record = try Self.decode(TransactionRecord.self, Self.create)
        record = TransactionRecord(
            id: record.id, owner: record.owner, lock: record.lock, fence: record.fence,
            operation: .init(rawValue: "create-snapshot"), steps: steps)
        #expect(
            record.steps.map(\.name.rawValue)
                == ["on1", "on2", "take1", "take2", "off1", "off2", "late1", "late2"])
        let groups = (0..<9).map(record.group)
        #expect(groups == [0..<2, 0..<2, 2..<4, 2..<4, 4..<6, 4..<6, 6..<8, 6..<8, 8..<8])
    }
}

import GlusterModel
import Testing
import Transaction

/// Steps that run in stages, such as: enable the barrier on all nodes, take the snapshots, then
/// disable the barrier.
@Suite struct StageTests {
    /// What two nodes did, in order: "run 0..<2", "undo 3".
    private struct Nodes {
        var journal: TransactionRecord?
        var done: [String] = []
        /// Steps that ran fully or partly and have not been undone.
        var begun: Set<Int> = []
        var outcome: Outcome?

        /// Runs effects until the transaction finishes. Stops after `effectsMax` effects to
        /// simulate a crash.
        mutating func drive(
            _ engine: inout TransactionEngine, _ first: [TransactionEffect],
            effectsMax: Int = .max, failing: Int? = nil, cancelAt: Int? = nil
        ) {
            var (queue, count) = (first, 0)
            while !queue.isEmpty, count < effectsMax {
                count += 1
                guard let event = execute(queue.removeFirst(), failing, cancelAt) else { return }
                queue += engine.next(on: event)
            }
        }

        private mutating func execute(
            _ effect: TransactionEffect, _ failing: Int?, _ cancelAt: Int?
        ) -> TransactionEvent? {
            switch effect {
            case .journal(let record), .handOver(_, let record):
                journal = record
                return .journaled
            case .runTogether(let steps):
                if let cancelAt, steps.contains(cancelAt) {
                    return .cancelled(cause: .no("no more"))
                }
                done.append("run \(steps)")
                begun.formUnion(steps)
                guard let failing, steps.contains(failing) else { return .allDone }
                return .stepFailed(step: failing, cause: .no())
            case .run(let step):
                done.append("run \(step)")
                return .stepDone(step: step)
            case .undo(let step):
                done.append("undo \(step)")
                begun.remove(step)
                return .undone(step: step)
            case .commit(let record):
                done.append("commit")
                journal = record
                return .committed
            case .finish(let end):
                outcome = end
                return nil
            case .retryLater: return nil
            }
        }
    }

    /// Two nodes, three stages, and a step after the commit.
    private static func engine() throws -> TransactionEngine {
        let arguments = BrickArguments(
            volume: VolumeID(high: 3, low: 3), name: try VolumeName(validating: "gv0"),
            bricks: [], flags: BrickFlags())
        let steps = [0, 1, 2, 3].flatMap { stage in
            [1, 2].map { peer in
                Step(
                    name: StepName(rawValue: "stage-\(stage)"), peer: PeerID(high: 0, low: peer),
                    arguments: arguments, stage: stage % 3, isAfterCommit: stage == 3)
            }
        }
        return TransactionEngine(
            TransactionRecord(
                id: TransactionID(high: 5, low: 5), owner: IncarnationID(high: 1, low: 1),
                lock: "volume/gv0", fence: FencingToken(epoch: Epoch(1), token: 7),
                operation: .init(rawValue: "create-snapshot"), steps: steps))
    }

    @Test func stagesRunOneAfterTheOther() throws {
        var (engine, nodes) = (try Self.engine(), Nodes())
        nodes.drive(&engine, engine.begin())
        #expect(nodes.done == ["run 0..<2", "run 2..<4", "run 4..<6", "commit", "run 6..<8"])
        #expect(nodes.outcome == .committed)
    }

    @Test(arguments: 0..<6) func aFailureUndoesItsStageAndEarlierStages(failing: Int) throws {
        var (engine, nodes) = (try Self.engine(), Nodes())
        nodes.drive(&engine, engine.begin(), failing: failing)
        let last = failing / 2 * 2 + 1
        let undone = (0...last).reversed().map { "undo \($0)" }
        #expect(Array(nodes.done.suffix(last + 1)) == undone)
        #expect(!nodes.done.contains("run \(last + 1)..<\(last + 3)"))
        #expect(nodes.outcome == .undone(cause: .no()))
    }

    @Test(arguments: [(0, []), (2, [1, 0]), (4, [3, 2, 1, 0])] as [(Int, [Int])])
    func cancellingBeforeAStageUndoesEarlierStages(next: Int, undone: [Int]) throws {
        var (engine, nodes) = (try Self.engine(), Nodes())
        nodes.drive(&engine, engine.begin(), cancelAt: next)
        #expect(nodes.done.filter { $0.hasPrefix("undo") } == undone.map { "undo \($0)" })
        #expect(nodes.outcome == .undone(cause: .no("no more")) && nodes.begun.isEmpty)
    }

    /// A stage is recorded in the journal before it starts.
    @Test func aNewOwnerUndoesEveryStartedStep() throws {
        for deaths in 1... {
            var (engine, nodes) = (try Self.engine(), Nodes())
            nodes.drive(&engine, engine.begin(), effectsMax: deaths)
            if nodes.done.contains("commit") { break }
            var heir = TransactionEngine(try #require(nodes.journal))
            let fence = FencingToken(epoch: Epoch(1), token: 8)
            nodes.drive(&heir, heir.takeOver(by: IncarnationID(high: 2, low: 2), fence: fence))
            #expect(nodes.begun.isEmpty, "\(nodes.done)")
        }
    }
}

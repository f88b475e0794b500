import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import Synchronization
import TestTiming
import Testing
import Transaction

@testable import FeatureCommands
@testable import FeatureControl

@Suite struct BitrotRepairTests {
    /// A replica 3 volume whose second brick has corrupted files.
    private final class Cluster: QuietCore {
        struct State {
            var volume: Volume
            var corrupted = ["a", "b"]
            /// The copies on the first brick that are not good, by GFID.
            var first: [String: ScrubbedCopy] = [:]
            var fault: CorruptionReport.ScrubberFault?
            /// The error that the third node returns.
            var failure: GD2Error?
            var isThirdOnline = true
            var steps: [String] = []
        }

        let state: Mutex<State>

        init() async throws {
            let core = try BitrotVolumes(options: [BitrotOption.enabled: "on"])
            state = Mutex(State(volume: try await core.volume("gv0")))
        }

        var current: State { state.withLock { $0 } }
        var repair: BitrotRepair {
            BitrotRepair(
                call: RouteCall(caller: "test", parameters: ["volume": "gv0"]), core: self,
                clock: ManualClock().service)
        }

        func volume(_ name: String) async throws(GD2Error) -> Volume { current.volume }
        func volumes() async throws(GD2Error) -> [Volume] { [current.volume] }
        func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
        func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
        func place(of brick: Brick) -> String { name(of: brick) }
        func reportedOnline(of volume: Volume) -> Set<BrickID> {
            Set(volume.topology.bricks.prefix(current.isThirdOnline ? 3 : 2).map(\.id))
        }
        func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error)
            -> [String: [UInt8]]
        { [:] }
        func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
            async throws(GD2Error)
        {}

        func execute(
            _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
        ) async throws(GD2Error) {
            for step in change.steps {
                let gfid = try step.input(as: BitrotStep.self).gfid
                let text = "\(step.stage) \(step.name.rawValue) \(gfid) \(peerName(step.peer))"
                state.withLock { $0.steps.append(text) }
            }
        }

        func send<Kind, Argument, Answer>(
            _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
        ) async -> [PeerID: Result<Answer, GD2Error>] {
            var answers: [PeerID: Result<Answer, GD2Error>] = [:]
            for peer in peers {
                if peer.low == 3, let error = current.failure, Answer.self != ScrubReport.self {
                    answers[peer] = .failure(error)
                } else if let answer = response(to: argument, Int(peer.low) - 1) as? Answer {
                    answers[peer] = .success(answer)
                }
            }
            return answers
        }

        private func response(to argument: Any, _ brick: Int) -> Any {
            if let query = argument as? ScrubbedCopy.Query {
                let usual = ScrubbedCopy(brick == 1 ? .corrupted : .verified, names: ["/f"])
                return [brick: brick == 0 ? current.first[query.gfid] ?? usual : usual]
            }
            guard let query = argument as? CorruptionQuery else {
                var status = ScrubReport()
                status.corruptedCount = 1
                status.corrupted = [CorruptedObject(gfid: "z", brick: "/b", path: "/old")]
                return status
            }
            var report = CorruptionReport()
            guard brick == 1 else { return report }
            (report.count, report.fault) = (current.corrupted.count, current.fault)
            report.files = current.corrupted.filter { $0 > query.after }.prefix(query.limit).map {
                CorruptionReport.File(gfid: $0, brick: 1, path: "/\($0)")
            }
            return report
        }
    }

    private static let bad = ScrubbedCopy(.corrupted, names: ["/f"], version: [1])
    private static let good = ScrubbedCopy(.verified, names: ["/f"], version: [1])

    /// Returns the indices of the bricks to repair, or the reason against a repair.
    private func verdict(
        _ copies: [ScrubbedCopy], isDispersed: Bool = false, hasArbiter: Bool = false
    ) async throws -> String {
        var bricks = try await BitrotVolumes().volume("gv0").topology.bricks
        bricks[2].isArbiter = hasArbiter
        let topology = Topology(
            layout: isDispersed
                ? .disperse(bricks: 3, redundancy: 1) : .replicate(copies: 3, arbiter: hasArbiter),
            bricks: bricks)
        let byIndex = Dictionary(uniqueKeysWithValues: zip(0..<3, copies))
        let verdict = BitrotVerdict(bricks, of: topology, byIndex) { "b\($0.index)" }
        switch verdict {
        case .repairable(let corrupted, _): return "\(corrupted.map(\.index))"
        case .refused(let cause): return cause
        case .verifying, .intact: return "\(verdict)"
        }
    }

    @Test func oneGoodReplicaIsEnough() async throws {
        var newer = ScrubbedCopy(.unsigned, names: ["/f"])
        newer.accused = [0]
        #expect(try await verdict([Self.bad, newer, newer]) == "[0]")
        #expect(try await verdict([Self.bad, Self.bad, Self.good]) == "[0, 1]")
        #expect(try await verdict([Self.good, Self.good, Self.good]) == "intact")
    }

    @Test(arguments: [
        (ScrubbedCopy(failure: "is offline"), "b2 is offline"),
        (ScrubbedCopy(.missing), "b2 is out of date"),
        (ScrubbedCopy(.verified, names: ["/f", "/link"]), "b2 is out of date"),
        (ScrubbedCopy(.verified, names: ["/f"], accused: [1]), "b1 is out of date"),
        (ScrubbedCopy(.mismatched, names: ["/f"]), "b2 is also corrupted"),
        (ScrubbedCopy(.verifying, names: ["/f"]), "verifying"),
    ])
    func aDoubtfulReplicaPreventsTheRepair(third: ScrubbedCopy, reason: String) async throws {
        #expect(try await verdict([Self.bad, Self.good, third]).contains(reason))
    }

    @Test func theLastCurrentCopyIsNeverMoved() async throws {
        var source = Self.bad
        source.accused = [1, 2]
        #expect(try await verdict([source, Self.good, Self.good]).contains("out of date"))
        #expect(try await verdict([Self.bad, Self.good]) == "b2 did not respond")
        #expect(try await verdict([Self.bad, Self.bad, Self.bad]).hasPrefix("too few"))
        let arbitrated = try await verdict([Self.bad, Self.bad, Self.good], hasArbiter: true)
        #expect(arbitrated.hasPrefix("too few"))
    }

    @Test func aFragmentNeedsEnoughCurrentFragments() async throws {
        var old = Self.good
        old.version = [0]
        #expect(try await verdict([Self.bad, Self.good, Self.good], isDispersed: true) == "[0]")
        for third in [old, ScrubbedCopy(.missing)] {
            let reason = try await verdict([Self.bad, Self.good, third], isDispersed: true)
            #expect(reason.contains("fragments, but the other bricks have 1;"))
        }
        #expect(try await verdict([Self.bad, old, old], isDispersed: true).contains("have 0;"))
    }

    @Test func aRefusedFileDoesNotBlockTheNextFile() async throws {
        let core = try await Cluster()
        core.state.withLock { $0.first["a"] = ScrubbedCopy(failure: "is offline") }
        let plan = try await core.repair.plan(BitrotRepairReq())
        #expect(plan.changes.count == 1)
        #expect(plan.notes == ["cannot repair h2:/b/a: h1:/b is offline"])
        #expect(core.current.steps.isEmpty)
        let info = try await core.repair.run(BitrotRepairReq())
        #expect(core.current.steps == ["0 bitrot-set-aside b h2", "1 bitrot-recreate b h2"])
        #expect(info.failure?.message == "cannot repair 1 corrupted file")
    }

    @Test func theNextRequestContinuesAnUnfinishedChecksum() async throws {
        let core = try await Cluster()
        core.state.withLock { $0.first["a"] = ScrubbedCopy(.verifying, names: ["/f"]) }
        let first = try await core.repair.run(BitrotRepairReq())
        #expect(first.next == "" && first.files.isEmpty && core.current.steps.isEmpty)
        core.state.withLock { $0.first = [:] }
        let second = try await core.repair.run(BitrotRepairReq(after: first.next))
        #expect(second.files.first?.gfid == "a")
    }

    @Test func repeatedRequestsReachEveryFileOnce() async throws {
        let core = try await Cluster()
        let all = (1_000..<1_250).map { "\($0)" }
        core.state.withLock { $0.corrupted = all }
        var (handled, next) = ([String](), String?.none)
        repeat {
            let info = try await core.repair.run(BitrotRepairReq(after: next))
            handled += info.files.map(\.gfid)
            next = info.next
        } while next != nil && handled.count <= all.count
        #expect(handled == all)
    }

    @Test func anUnreachableNodeFailsTheDryRunAndTheRepair() async throws {
        let core = try await Cluster()
        core.state.withLock { $0.failure = GD2Error(.unavailable, "timed out") }
        await #expect(throws: GD2Error.self) { try await core.repair.plan(BitrotRepairReq()) }
        let info = try await core.repair.run(BitrotRepairReq())
        #expect(info.missing.map(\.name) == ["h3"] && info.failure != nil)
        #expect(core.current.steps.isEmpty)
    }

    @Test func doctorNamesTheFilesAndTheRepairCommand() async throws {
        let core = try await Cluster()
        core.state.withLock { $0.corrupted = ["a", "b\n", "c", "d"] }
        let finding = try #require(try await BitrotHealth.examine(core).first)
        let names = #"4 corrupted files: h2:/b/a, "h2:/b/b\n", h2:/b/c and 1 more"#
        #expect(finding.why.hasSuffix(names))
        #expect(finding.command == "glustercli volume bitrot gv0 repair")
        core.state.withLock { $0.volume.topology.layout = .distribute }
        #expect(try await BitrotHealth.examine(core).first?.next.contains("backup") == true)
    }

    @Test func doctorReportsWhatItCannotCheck() async throws {
        let core = try await Cluster()
        core.state.withLock { $0.corrupted = [] }
        #expect(try await BitrotHealth.examine(core).isEmpty)
        core.state.withLock { $0.failure = GD2Error(.timedOut, "timed out") }
        #expect(try await BitrotHealth.examine(core).map(\.code) == ["SCRUB_UNKNOWN"])
        #expect(try await BitrotHealth.examine(core).first?.gap == CheckGap())
        core.state.withLock { $0.isThirdOnline = false }
        #expect(try await BitrotHealth.examine(core).map(\.isReported) == [false])
        core.state.withLock { $0.fault = .disconnected }
        let commands = try await BitrotHealth.examine(core).filter(\.isReported).map(\.command)
        #expect(commands == ["glustercli volume bitrot gv0 scrub ondemand"])
    }

    @Test func stoppingAVolumeDoesNotResolveCorruption() async throws {
        let core = try await Cluster()
        core.state.withLock { $0.volume.head.state = .stopped }
        let found = try await BitrotHealth.examine(core)
        #expect(found.map(\.isReported) == [false])
        #expect(found.first?.gap == CheckGap(hiding: ["FILES_CORRUPTED"]))
    }

    @Test func doctorUsesTheScrubberOfAnOlderNode() async throws {
        let core = try await Cluster()
        core.state.withLock { ($0.corrupted, $0.failure) = ([], GD2Error(.conflict, "upgrade")) }
        #expect(try await BitrotHealth.examine(core).first?.why.hasSuffix("h3:/b/old") == true)
    }
}

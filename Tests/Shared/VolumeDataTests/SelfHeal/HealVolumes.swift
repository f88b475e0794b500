import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import Placement
import RESTAPI
import StoreSchema
import Synchronization
import Transaction

@testable import RESTControl
@testable import VolumeData

/// A fake cluster with one volume, whose nodes return canned responses. It also acts as the first
/// node.
final class HealVolumes: QuietCore, QuietNode {
    let volume: Volume
    var peer: PeerID { volume.topology.bricks[0].peer }
    /// Pending heal counts by brick index. A node without a count is unreachable.
    private let counts: [Int: Int]
    let requested = Mutex<[[String: String]]>([])
    /// The command lines of the programs that were run.
    let programs = Mutex<[[String]]>([])
    private let run: ClientRun?
    /// The reports of each round of a survey. The last round repeats. Empty simulates older nodes.
    let rounds = Mutex<[[Int: CopyReport]]>([])
    /// The readable roots, by brick index. Nil simulates older nodes.
    let roots = Mutex<[Int: BrickRoot]?>(nil)
    /// The names on each brick, in pages of one. Nil simulates older nodes.
    let names = Mutex<[Int: [String]]?>(nil)
    let filled = Mutex<Set<Int>>([])
    let fullHeals = Mutex<[PeerID]>([])
    let fullHealSources = Mutex<Set<Int>>([])
    let daemonResponse = Mutex<[String: String]>([:])
    /// The number of recently written files on each brick.
    let recent = Mutex<Int?>(nil)
    /// glfsheal's counts, by node number. glfsheal fails on the other nodes.
    let written = Mutex<[UInt64: [Int]]>([:])
    /// How many further queries time out before glfsheal has finished.
    let slowAnswers = Mutex(0)
    let taskEvents = Mutex<[String]>([])

    init(
        _ layout: SubvolumeLayout = .replicate(copies: 3, arbiter: false), bricks: Int = 3,
        options: [String: String] = [:], state: VolumeState = .started, counts: [Int: Int] = [:],
        generation: Int = 1, run: ClientRun? = nil, directory: String = ""
    ) throws {
        let bricks = try (0..<bricks).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)),
                peer: PeerID(high: 0, low: UInt64(index % 3 + 1)),
                path: try BrickPath(validating: "\(directory)/b\(index)"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: state,
            generation: generation, bricksCount: bricks.count, digest: "")
        volume = Volume(
            head: head, topology: Topology(layout: layout, bricks: bricks), options: options)
        self.counts = counts
        self.run = run
    }

    /// Both fakes have a default, so the choice must be explicit.
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] { [:] }

    func volume(_ name: String) async throws(GD2Error) -> Volume { volume }
    func volumes() async throws(GD2Error) -> [Volume] { [volume] }
    func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick] { [] }
    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    { [volume.id: RolePlanner().plan(FullHeal.roles(of: volume)) { counts[$1.index] != nil }] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions {
        CheckedOptions()
    }
    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error) {}
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }
    func require(_ gate: FeatureGate) async throws(GD2Error) {}
    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {}

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) { taskEvents.withLock { $0 += events.map(\.name) } }

    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {}

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        if let heal = argument as? HealRequest, heal.isFull, !rounds.withLock({ $0.isEmpty }) {
            fullHeals.withLock { $0 += peers }
            let local = Set(peers.flatMap { volume.bricks(of: $0) }.map(\.index))
            fullHealSources.withLock { $0.formUnion(local.subtracting(heal.spared ?? [])) }
            return [:]
        }
        if [NameCalls.page.name, NameCalls.absent.name].contains(call.name) {
            let answer = names.withLock { $0 }.flatMap { nameAnswer(argument, $0) as? Answer }
            return peers.reduce(into: [:]) {
                $0[$1] = answer.map { .success($0) } ?? .failure(GD2Error(.conflict, "upgrade it"))
            }
        }
        if call.name.hasPrefix("copies.") {
            return copyAnswers(call.name, argument, of: peers)
        }
        if call.name == RootCalls.survey.name {
            let answer = roots.withLock { $0 }.flatMap { $0 as? Answer }
            return peers.reduce(into: [:]) {
                $0[$1] = answer.map { .success($0) } ?? .failure(GD2Error(.conflict, "upgrade it"))
            }
        }
        if call.name == HealCalls.written.name {
            return peers.reduce(into: [:]) { answers, peer in
                let answer = written.withLock { $0[peer.low] }.flatMap { $0 as? Answer }
                answers[peer] =
                    answer.map { .success($0) } ?? .failure(GD2Error(.conflict, "fails"))
                slowAnswers.withLock { left in
                    if left > 0 { answers[peer] = .failure(GD2Error(.timedOut, "slow")) }
                    left -= 1
                }
            }
        }
        var answers: [PeerID: Result<Answer, GD2Error>] = [:]
        for peer in peers {
            let bricks = volume.bricks(of: peer).map(\.index)
            let known = counts.filter { bricks.contains($0.key) }.mapValues {
                HealCount(entries: $0, isOnline: true, withRecent: recent.withLock { $0 })
            }
            if let answer = known as? Answer, !known.isEmpty {
                answers[peer] = .success(answer)
            } else {
                answers[peer] = .failure(GD2Error(.unavailable, "it does not answer"))
            }
        }
        return answers
    }

    private func nameAnswer(_ argument: Any, _ names: [Int: [String]]) -> Any? {
        let paths = { (brick: CopyCalls.Bricks) in
            brick.indices.flatMap { names[$0] ?? [] }.map { Data($0.utf8) }
        }
        if let query = argument as? NameCalls.Query<NameCalls.Paths> {
            let absent = query.input.split(separator: 0).filter { !paths(query.brick).contains($0) }
            return Data(absent.flatMap { $0 + [0] })
        }
        guard let query = argument as? NameCalls.Query<NameCalls.Cursor> else { return nil }
        var next = query.input
        next.offsets[0] += 1
        let path = paths(query.brick).dropFirst(query.input.offsets[0]).first
        return NameCalls.Page(paths: path.map { $0 + [0] } ?? Data(), next: path.map { _ in next })
    }

    private func copyAnswers<Answer>(_ query: String, _ argument: Any, of peers: Set<PeerID>)
        -> [PeerID: Result<Answer, GD2Error>]
    {
        let isSurvey = query == CopyCalls.reports.name
        let round = rounds.withLock { $0.count > 1 && isSurvey ? $0.removeFirst() : $0.first }
        if query == CopyCalls.markFilled.name, let bricks = argument as? CopyCalls.Bricks {
            filled.withLock { $0.formUnion(bricks.indices) }
        }
        return peers.reduce(into: [:]) { answers, peer in
            guard let round else {
                answers[peer] = .failure(GD2Error(.conflict, "upgrade it"))
                return
            }
            let bricks = volume.bricks(of: peer).filter { round[$0.index] != nil }
            let unfilled = Set(bricks.filter { round[$0.index]?.fill != .filled }.map(\.path))
            let known: [Any] = [round, unfilled, true]
            answers[peer] =
                known.compactMap { $0 as? Answer }.first.flatMap {
                    bricks.isEmpty ? nil : .success($0)
                }
                ?? .failure(GD2Error(.unavailable, "it does not answer"))
        }
    }

    func volume(_ id: VolumeID) async -> Volume? { volume }
    func callDaemon(
        _ kind: String, of volume: Volume, operation: UInt32, name: String, input: [String: String]
    ) async throws(GD2Error) -> [String: String] {
        requested.withLock { $0.append(input) }
        return daemonResponse.withLock { $0 }
    }
    func runClient(
        _ program: String, _ arguments: [String], of volume: Volume
    ) async throws(GD2Error) -> ClientRun? {
        programs.withLock { $0.append([program] + arguments) }
        return run
    }
    func host(of peer: PeerID) async -> String? { "10.0.0.\(peer.low)" }
}

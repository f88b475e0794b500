import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Transaction
import VolumeData

/// Repairs corrupted files in the order of their GFIDs, with one transaction for each file.
struct BitrotRepair {
    static let route = API.bitrotRepair.change(
        plan: { body, call, core in try await BitrotRepair(call: call, core: core).plan(body) },
        answer: { body, call, core in try await BitrotRepair(call: call, core: core).run(body) })

    /// A request stops after this many files, or after the file that exceeds this time.
    static let filesMax = 100
    static let timeMax = Duration.seconds(5)

    let call: RouteCall
    let core: any VolumeCore
    var clock = ServiceClock.system

    func plan(_ request: BitrotRepairReq) async throws(GD2Error) -> DryRunInfo {
        let info = try await run(request, isDryRun: true)
        let changes = info.files.filter { $0.problem == nil }.map {
            PendingChange(
                .set, "file/\($0.name)",
                "corrupted copies of \($0.name) would be moved aside, "
                    + "and the file would be healed from the other bricks")
        }
        var notes =
            info.files.compactMap { file in
                file.problem.map { "cannot repair \(file.name): \($0)" }
            } + info.missing.map { "cannot list the corrupted files on \($0.name): \($0.message)" }
        if changes.isEmpty, info.next == nil, let first = notes.first {
            throw GD2Error(.conflict, first)
        }
        if info.next != nil {
            notes.append(
                "this dry run checked only the first batch of corrupted files; "
                    + "the volume may have more")
        }
        return DryRunInfo(changes: changes, notes: notes)
    }

    func run(_ request: BitrotRepairReq, isDryRun: Bool = false) async throws(GD2Error)
        -> BitrotRepairInfo
    {
        let volume = try await BitrotRoutes.running(call, core)
        let end = clock.now() + Self.timeMax
        var (info, cursor) = (BitrotRepairInfo(), request.after ?? "")
        let files = await list(after: cursor, in: volume, missing: &info.missing)
        let gfids = files.keys.sorted().prefix(Self.filesMax)
        for gfid in gfids {
            let (results, isFinished) = try await repair(
                files[gfid] ?? [], in: volume.id, isDryRun: isDryRun)
            info.files += results
            if isFinished { cursor = gfid }
            if !isFinished || gfid != gfids.last && clock.now() >= end {
                info.next = cursor
                return info
            }
        }
        if gfids.count == Self.filesMax { info.next = cursor }
        return info
    }

    /// Returns the corrupted copies by GFID.
    private func list(after gfid: String, in volume: Volume, missing: inout [MissingScrubber]) async
        -> [String: [CorruptionReport.File]]
    {
        let query = CorruptionQuery(volume: volume.id, after: gfid, limit: Self.filesMax)
        let answers = await core.query(
            BitrotCalls.corrupted, query, on: Set(volume.topology.bricks.map(\.peer)))
        var files: [CorruptionReport.File] = []
        for (peer, answer) in answers.sorted(by: { $0.key < $1.key }) {
            switch answer {
            case .success(let report): files += report.files.filter { $0.gfid > gfid }
            case .failure(let error):
                missing.append(MissingScrubber(name: core.peerName(peer), message: error.message))
            }
        }
        return Dictionary(grouping: files, by: \.gfid)
    }

    /// Repairs the copies of one file. `isFinished` is false while checksums are being computed.
    private func repair(_ copies: [CorruptionReport.File], in id: VolumeID, isDryRun: Bool)
        async throws(GD2Error) -> (results: [BitrotRepairResult], isFinished: Bool)
    {
        let volume = try await core.volume("\(id)")
        var results: [BitrotRepairResult] = []
        for set in volume.topology.subvolumes.map({ Array($0) }) {
            let own = copies.filter { copy in set.contains { $0.index == copy.brick } }
            guard let gfid = own.first?.gfid else { continue }
            var problem: String?
            switch await verdict(on: gfid, set, volume) {
            case .intact: continue
            case .verifying: if !isDryRun { return (results, false) }
            case .refused(let cause): problem = cause
            case .repairable(let corrupted, let names):
                if isDryRun { break }
                let input = BitrotStep(gfid: gfid, names: names, startedMs: clock.unixMs())
                do throws(GD2Error) { try await replace(corrupted, input, set, volume) } catch {
                    problem = error.message
                }
            }
            for copy in own {
                let name = copy.label(in: volume, core)
                results.append(BitrotRepairResult(gfid: gfid, name: name, problem: problem))
            }
        }
        return (results, true)
    }

    private func verdict(on gfid: String, _ set: [Brick], _ volume: Volume) async -> BitrotVerdict {
        let query = ScrubbedCopy.Query(volume: volume.id, gfid: gfid, bricks: Set(set.map(\.index)))
        let answers = await core.query(BitrotCalls.copies, query, on: Set(set.map(\.peer)))
        var copies: [Int: ScrubbedCopy] = [:]
        for brick in set {
            switch answers[brick.peer] {
            case .success(let found): copies[brick.index] = found[brick.index]
            case .failure(let error):
                copies[brick.index] = ScrubbedCopy(failure: "is unavailable (\(error.message))")
            case nil: break
            }
        }
        return BitrotVerdict(set, of: volume.topology, copies) { core.name(of: $0) }
    }

    private func replace(
        _ corrupted: [Brick], _ input: BitrotStep, _ set: [Brick], _ volume: Volume
    ) async throws(GD2Error) {
        let json: JSONValue
        do { json = try JSONValue(encoding: input) } catch {
            throw GD2Error(.internal, "cannot encode a job step: \(error)")
        }
        let nodes = Dictionary(grouping: corrupted, by: \.peer).sorted { $0.key < $1.key }
        var steps: [Step] = []
        for (stage, name) in [StepName.setAsideCorrupted, .recreateCorrupted].enumerated() {
            for (peer, bricks) in nodes {
                let arguments = BrickArguments(
                    volume: volume.id, name: volume.name, bricks: bricks, flags: BrickFlags())
                steps.append(
                    Step(name: name, peer: peer, arguments: arguments, stage: stage, input: json))
            }
        }
        try await core.execute(
            FeatureChange(operation: "repair-file", steps: steps, records: [:]),
            Feature.bitrot.name, of: volume, for: call)
        // If this fails, the self-heal daemons find the file in their next periodic run.
        _ = await core.perform(
            HealCalls.start, HealRequest(volume: volume.id, isFull: false),
            on: Set(set.map(\.peer)))
    }
}

extension CorruptionReport.File {
    /// Returns `NODE:/BRICK/PATH`, for messages.
    func label(in volume: Volume, _ core: any VolumeCore) -> String {
        let place = volume.topology.bricks.first { $0.index == brick }.map { core.name(of: $0) }
        let text = (place ?? "") + (path ?? " gfid \(gfid)")
        // Users control file names, which must not reach a terminal with control characters.
        let isPlain = !text.unicodeScalars.contains { $0.properties.generalCategory == .control }
        return isPlain ? text : text.debugDescription
    }
}

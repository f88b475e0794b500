import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Lists directories with their limits and usage.
struct LimitList {
    let volume: Volume
    let core: any VolumeCore

    /// GFIDs per query, because requests have a size limit.
    private static let gfidsAtOnce = 1_000

    init(_ volume: Volume, _ core: any VolumeCore) {
        self.volume = volume
        self.core = core
    }

    func gfid(of path: String) async throws(GD2Error) -> String {
        let place = LimitCalls.Place(volume: volume.id, path: path)
        // A brick that is still being healed may not have it yet.
        let found = try await sendToFirst(LimitCalls.find, place) { !$0.isEmpty }
        guard !found.isEmpty else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) has no directory \(path); check that the path exists "
                    + "and is not a file or a symbolic link")
        }
        return found
    }

    /// Returns the directories that have limits, sorted by path.
    func all() async throws(GD2Error) -> [DirectoryUsage] {
        let limits = try await records().filter { !$0.value.isEmpty }
        let all = try await usages(of: limits)
        let gone = try await deleted(among: all.filter { $0.size == nil }.map(\.gfid))
        return all.filter { !gone.contains($0.gfid) }.sorted { $0.path < $1.path }
    }

    /// Returns the directories that neither a working quota daemon nor any brick has.
    /// Their records stay, because restoring a snapshot can bring the directories back.
    private func deleted(among gfids: [String]) async throws(GD2Error) -> Set<String> {
        guard !gfids.isEmpty else { return [] }
        let root = LimitCalls.Directories(volume: volume.id, gfids: [BrickDirectories.root])
        guard try await !sendToFirst(LimitCalls.usage, root).isEmpty else { return [] }
        var gone: Set<String> = []
        for query in queries(for: gfids) {
            let answers = await core.query(
                LimitCalls.missing, query, on: QuotaRoutes.peers(of: volume))
            // An offline brick may have the only copy of a directory.
            let missing = answers.values.map { (try? $0.get()) ?? [] }
            gone.formUnion(missing.reduce(missing.first ?? []) { $0.intersection($1) })
        }
        return gone
    }

    private func queries(for gfids: [String]) -> [LimitCalls.Directories] {
        stride(from: 0, to: gfids.count, by: Self.gfidsAtOnce).map {
            LimitCalls.Directories(
                volume: volume.id, gfids: Array(gfids[$0...].prefix(Self.gfidsAtOnce)))
        }
    }

    /// Returns the stored limits, keyed by GFID.
    func records() async throws(GD2Error) -> [String: QuotaLimits] {
        try await core.records(QuotaLimits.self, QuotaLimits.feature, of: volume)
    }

    /// Also works for a directory without a limit.
    func usage(of path: String) async throws(GD2Error) -> DirectoryUsage {
        let gfid = try await gfid(of: path)
        let limits = try await records()[gfid]
        return try await usages(of: [gfid: limits ?? QuotaLimits(path: path)])[0]
    }

    /// Tries the volume's nodes in turn, and returns the first response that satisfies `enough`. If
    /// none does, returns the last successful response.
    func sendToFirst<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument,
        enough: (Answer) -> Bool = { _ in true }
    ) async throws(GD2Error) -> Answer {
        var poor: Answer?
        var failures: [PeerID: Result<Answer, GD2Error>] = [:]
        for peer in QuotaRoutes.peers(of: volume).sorted() {
            let answers = await core.send(call, argument, to: [peer])
            if case .success(let answer) = answers[peer] {
                if enough(answer) { return answer }
                poor = answer
                continue
            }
            failures.merge(answers) { $1 }
        }
        if let poor { return poor }
        try core.requireAll(
            failures, or: "the quota operation failed on all nodes of volume \(volume.name)")
        throw GD2Error(.unavailable, "no node of volume \(volume.name) responded")
    }

    private func usages(of limits: [String: QuotaLimits]) async throws(GD2Error) -> [DirectoryUsage]
    {
        var known: [String: LimitCalls.Usage] = [:]
        for query in queries(for: limits.keys.sorted()) {
            let found = try await sendToFirst(LimitCalls.usage, query)
            known.merge(found) { $1 }
        }
        let preset = QuotaOption.softPercent(of: volume)
        return limits.map { DirectoryUsage($0.value, $0.key, known[$0.key], preset: preset) }
    }
}

extension DirectoryUsage {
    init(
        _ limits: QuotaLimits, _ gfid: String, _ usage: LimitCalls.Usage?, preset: Int
    ) {
        self.init(path: usage?.path ?? limits.path, gfid: gfid)
        (size, files, directories) = (usage?.size, usage?.files, usage?.directories)
        sizeLimit = limits.size.map {
            LimitState(
                limit: $0.hard, softPercent: $0.softPercent, preset: preset, used: usage?.size)
        }
        objectLimit = limits.objects.map {
            LimitState(
                limit: $0.hard, softPercent: $0.softPercent, preset: preset,
                used: usage.map { $0.files + $0.directories })
        }
    }
}

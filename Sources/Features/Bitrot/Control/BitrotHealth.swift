import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// The doctor checks for bitrot detection.
enum BitrotHealth {
    private static let filesNamed = 3

    static let healthCheck = HealthCheck(
        "bitrot detection", codes: ["FILES_CORRUPTED", "SCRUB_UNKNOWN"],
        examine: BitrotHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let volumes = try await core.volumes()
        let scrubbed = volumes.filter { $0.head.state == .started && BitrotOption.isOn($0) }
        let findings: [FeatureFinding] = await scrubbed.gather { volume in
            let answers = await reports(of: volume, core)
            let found = [corruption(answers, volume, core), gap(answers, volume, core)]
            return found.compactMap(\.self)
        }
        return findings + volumes.compactMap { skipped($0, core) }
    }

    /// Corrupted files remain on a brick that is not running.
    private static func skipped(_ volume: Volume, _ core: any VolumeCore) -> FeatureFinding? {
        guard BitrotOption.isOn(volume) else { return nil }
        let online = core.reportedOnline(of: volume)
        let isRunning = volume.topology.bricks.allSatisfy { online.contains($0.id) }
        if volume.head.state == .started, isRunning { return nil }
        return FeatureFinding.skipped(volume.name, gap: CheckGap(hiding: ["FILES_CORRUPTED"]))
    }

    private typealias Answers = [(key: PeerID, value: Result<CorruptionReport, GD2Error>)]

    /// Skips nodes without online bricks, which are reported in a separate finding.
    private static func reports(of volume: Volume, _ core: any VolumeCore) async -> Answers {
        let online = core.reportedOnline(of: volume)
        let peers = Set(volume.topology.bricks.filter { online.contains($0.id) }.map(\.peer))
        var answers = await core.query(
            BitrotCalls.corrupted, CorruptionQuery(volume: volume.id, limit: filesNamed), on: peers)
        // Older versions do not support the query.
        let older = answers.filter {
            if case .failure(let error) = $0.value { error.code == .conflict } else { false }
        }
        if !older.isEmpty {
            let statuses = await core.query(BitrotCalls.status, volume.id, on: Set(older.keys))
            for (peer, status) in statuses {
                answers[peer] = status.map { report($0, of: volume.bricks(of: peer)) }
            }
        }
        return answers.sorted { $0.key < $1.key }
    }

    private static func report(_ status: ScrubReport, of bricks: [Brick]) -> CorruptionReport {
        var report = CorruptionReport()
        report.count = status.corruptedCount
        for file in status.corrupted {
            guard let brick = bricks.first(where: { "\($0.path)" == file.brick }) else { continue }
            report.files.append(
                CorruptionReport.File(
                    gfid: file.gfid, brick: brick.index, path: file.path.isEmpty ? nil : file.path))
        }
        return report
    }

    private static func corruption(_ answers: Answers, _ volume: Volume, _ core: any VolumeCore)
        -> FeatureFinding?
    {
        let reports = answers.compactMap { try? $0.value.get() }
        let count = reports.reduce(0) { $0 + min(max($1.count, 0), Int(Int32.max)) }
        guard count > 0 else { return nil }
        let names = reports.flatMap(\.files).prefix(filesNamed).map { $0.label(in: volume, core) }
        let more = count > names.count ? " and \(count - names.count) more" : ""
        var finding = FeatureFinding(
            code: "FILES_CORRUPTED", isError: true, volume: volume.name,
            why: "the bitrot scrubber found \(count.counted("corrupted file"))"
                + (names.isEmpty ? "" : ": " + names.joined(separator: ", ") + more),
            next: "check the disks, and replace the corrupted copies with good ones",
            command: "glustercli volume bitrot \(volume.name) repair")
        if volume.topology.layout == .distribute {
            finding.next =
                "the volume has no redundancy, so delete the corrupted files through a mount and "
                + "restore them from a backup or a snapshot; to list the files, run"
            finding.command = "glustercli volume bitrot \(volume.name) scrub status"
        }
        return finding
    }

    /// Reports the first node on which corrupted files would go unnoticed.
    private static func gap(_ answers: Answers, _ volume: Volume, _ core: any VolumeCore)
        -> FeatureFinding?
    {
        for (peer, answer) in answers {
            var (next, action) = ("check that the node and its scrubber are running", "status")
            let cause: String
            switch answer.map(\.fault) {
            case .success(nil): continue
            case .success(.stopped?): cause = "its scrubber is not running"
            case .success(.disconnected?):
                cause = "its scrubber is not connected to all bricks"
                if BitrotOption.isScrubbed(volume) {
                    (next, action) = (
                        "run an on-demand scrub to restart the scrubber", "ondemand"
                    )
                }
            case .failure(let error): cause = error.message
            }
            var finding = FeatureFinding(
                code: "SCRUB_UNKNOWN", isError: false, volume: volume.name,
                why: "cannot check \(core.peerName(peer)) for corrupted files: \(cause)",
                next: next, command: "glustercli volume bitrot \(volume.name) scrub \(action)")
            if answers.contains(where: { (try? $0.value.get()) == nil }) {
                finding.gap = CheckGap()
            }
            return finding
        }
        return nil
    }
}

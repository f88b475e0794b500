import Feature
import Formats
import GD2Error
import Glibc
import GlusterModel
import Processes
import RESTAPI
import VolumeData

/// Counts the pending entries of a dispersed volume with glfsheal, which can tell them apart from
/// files that are only being written.
enum WrittenFilesHandler {
    static let handler = NodeHandler(HealCalls.written) { id, node throws(GD2Error) in
        let volume = try await node.knownVolume(id)
        let noted = await HealHandlers.each(of: volume, node.peer) { brick, _ in
            HealIndex(brick.path).count()
        }
        guard noted.count == volume.bricks(of: node.peer).count else {
            throw GD2Error(.unavailable, "cannot read the heal index of a brick")
        }
        guard noted.values.contains(where: { $0 > 0 }) else { return [] }
        let counts = try await checks.counts(of: id) {
            do throws(GD2Error) { return try await startCheck(volume, node) } catch {
                return { .failure(error) }
            }
        }
        guard counts.count == volume.topology.bricks.count else {
            throw GD2Error(.unavailable, "glfsheal did not report on every brick")
        }
        return counts
    }

    private static let checks = SharedChecks()

    /// glfsheal locks one file after another, once for each brick (GlusterFS heal/src/glfs-heal.c).
    /// It never returns to a set, so the heal guard ends it when a brick disconnects.
    private static func startCheck(_ volume: Volume, _ node: any NodeTools) async throws(GD2Error)
        -> SharedChecks.Probe
    {
        let request = HealReportRequest(volume: volume.id, view: .summary, isXML: false)
        let command = try HealReportHandler.command(
            for: request, on: volume, setting: ["GD2_EXIT_AT_OUTAGE=1"])
        let prefix = "\(node.directories.run)/gd2-client-\(volume.id)"
        // A restart of gd2-brickd leaves the files of a running check.
        for suffix in [".out", ".err"] { unlink(prefix + suffix) }
        let program: CapturedProgram
        do {
            program = try CapturedProgram(command, deadline: HealLimits.checkTime, prefix: prefix)
        } catch { throw GD2Error(.unavailable, "\(error)") }
        do {
            try await node.startOutside(CapturedProgram.shell, program.arguments, title: "glfsheal")
        } catch {
            program.removeFiles()
            throw error
        }
        let end = ContinuousClock.now + HealLimits.checkTime
        return {
            let outcome = program.outcome()
            guard outcome != nil || ContinuousClock.now > end else { return nil }
            program.removeFiles()
            if let outcome, outcome.status == 0 { return .success(counts(in: outcome.output)) }
            let cause = outcome.map {
                let reason = $0.errors.isEmpty ? $0.output : $0.errors
                return "failed with status \($0.status): \(reason.suffix(500))"
            }
            return .failure(
                GD2Error(.conflict, "glfsheal \(cause ?? "did not finish"); try again"))
        }
    }

    /// glfsheal prints "-" for a brick that it cannot reach, which counts as one entry.
    static func counts(in summary: String) -> [Int] {
        let label = "Total Number of entries: "
        return summary.nonEmptyLines.filter { $0.hasPrefix(label) }.map {
            Int($0.dropFirst(label.count)) ?? 1
        }
    }
}

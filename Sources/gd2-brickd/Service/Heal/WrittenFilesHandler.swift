import Feature
import Formats
import GD2Error
import GlusterModel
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
        let counts = try await checks.counts(of: id) { await check(volume, node) }
        guard counts.count == volume.topology.bricks.count else {
            throw GD2Error(.unavailable, "glfsheal did not report on every brick")
        }
        return counts
    }

    private static let checks = SharedChecks()

    /// glfsheal locks one file after another, once for each brick (GlusterFS heal/src/glfs-heal.c).
    private static func check(_ volume: Volume, _ node: any NodeTools) async -> SharedChecks.Outcome
    {
        let request = HealReportRequest(volume: volume.id, view: .summary, isXML: false)
        do {
            let summary = try await HealReportHandler.report(
                request, on: volume, within: HealLimits.checkTime, node)
            return .success(counts(in: summary))
        } catch { return .failure(error) }
    }

    /// glfsheal prints "-" for a brick that it cannot reach, which counts as one entry.
    static func counts(in summary: String) -> [Int] {
        let label = "Total Number of entries: "
        return summary.nonEmptyLines.filter { $0.hasPrefix(label) }.map {
            Int($0.dropFirst(label.count)) ?? 1
        }
    }
}

import Feature
import GD2Error
import GlusterModel
import HostSystem
import RESTAPI
import Synchronization
import VolumeData

/// Runs glfsheal for `gluster volume heal NAME info`. Unlike a scan of the indices, glfsheal tells
/// writes in progress from missed writes, and it removes stale index entries (GlusterFS
/// heal/src/glfs-heal.c, `glfsh_process_entries`).
enum HealReportHandler {
    static let handler = NodeHandler(HealCalls.report) { request, node throws(GD2Error) in
        let volume = try await node.knownVolume(request.volume)
        let count = running.withLock { (count: inout Int) -> Int in
            count += 1
            return count
        }
        defer { running.withLock { $0 -= 1 } }
        guard count <= HealLimits.reportsAtOnce else {
            throw GD2Error(.unavailable, "too many heal reports are running; try again")
        }
        return try await report(request, on: volume, node)
    }

    private static let running = Mutex(0)

    /// Without the heal guard, glfsheal would remove the entry of a file whose directory is being
    /// renamed.
    static func command(
        for request: HealReportRequest, on volume: Volume, setting variables: [String] = []
    ) throws(GD2Error) -> [String] {
        guard let helpers = GlusterInstallation.find()?.helpers else {
            throw GD2Error(.unavailable, "GlusterFS is not installed on this node")
        }
        return PreloadLibrary.heal.wrapping(
            ["\(helpers)/glfsheal"] + arguments(of: request, on: volume), setting: variables)
    }

    /// Monitoring polls for this report, so glfsheal must not outlive its request.
    private static func report(
        _ request: HealReportRequest, on volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) -> String {
        let command = try command(for: request, on: volume)
        let run: ClientRun
        do {
            run = try await node.runOutside(
                command[0], Array(command.dropFirst()), within: HealLimits.reportTime)
        } catch {
            guard error.code == .timedOut else { throw error }
            let seconds = HealLimits.reportTime.components.seconds
            throw GD2Error(.timedOut, "glfsheal timed out after \(seconds) s")
        }
        guard run.status == 0 else {
            throw GD2Error(
                .conflict,
                "glfsheal failed with status \(run.status): \(run.transcript.suffix(500))")
        }
        guard run.output.utf8.count <= HealLimits.reportBytes else {
            throw GD2Error(
                .tooLarge,
                "the heal report is too large; use glustercli volume heal VOLUME info summary")
        }
        return run.output
    }

    private static func arguments(of request: HealReportRequest, on volume: Volume) -> [String] {
        var arguments = ["\(volume.head.volfileName)"]
        switch request.view {
        case .entries: break
        case .summary: arguments.append("info-summary")
        case .splitBrain: arguments.append("split-brain-info")
        }
        return request.isXML ? arguments + ["--xml"] : arguments
    }
}

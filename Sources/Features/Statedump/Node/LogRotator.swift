import Feature
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Processes

/// Renames brick logs, then makes the bricks reopen them (GlusterFS glusterd-log-ops.c,
/// glusterd_op_log_rotate).
enum LogRotator {
    static let handler = NodeHandler(LogRotation.action) { request, node throws(GD2Error) in
        let volume = try await node.knownVolume(request.volume)
        return await rotate(request, volume, node, logOf: log(of:))
    }

    static func rotate(
        _ request: LogRotation, _ volume: Volume, _ node: any NodeTools,
        logOf: @Sendable (Int32) -> String?
    ) async -> [String: LogRotation.Outcome] {
        var outcomes: [String: LogRotation.Outcome] = [:]
        // Multiplexed bricks share a process and its log.
        var byPID: [Int32: LogRotation.Outcome] = [:]
        for process in await node.processes(of: volume) {
            guard case .brick(let path) = process.role,
                request.brick == nil || request.brick == path
            else { continue }
            if byPID[process.pid] == nil {
                byPID[process.pid] = rename(logOf(process.pid), suffix: request.unixSeconds)
                await node.reload(process, of: volume)
            }
            outcomes["\(path)"] = byPID[process.pid]
        }
        return outcomes
    }

    private static func rename(_ log: String?, suffix: Int) -> LogRotation.Outcome {
        guard let log else {
            return .failed(
                cause: "the command line of the brick process does not specify a log file")
        }
        let target = "\(log).\(suffix)"
        if FileManager.default.fileExists(atPath: target) { return .renamed(path: target) }
        do { try FileManager.default.moveItem(atPath: log, toPath: target) } catch {
            return .failed(cause: "\(error)")
        }
        return .renamed(path: target)
    }

    /// Reads the log's path from the command line, which also works for bricks that glusterd
    /// started.
    private static func log(of pid: Int32) -> String? {
        guard let bytes = ProcFile.contents(of: "/proc/\(pid)/cmdline") else { return nil }
        let line = String(decoding: bytes, as: UTF8.self)
        let arguments = line.split(separator: "\0").map(String.init)
        return arguments.drop { $0 != "-l" }.dropFirst().first
    }
}

import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

enum StatedumpHandlers {
    static let all = [
        NodeHandler(StatedumpCalls.processes) { spec, node throws(GD2Error) in
            let volume = try await node.knownVolume(spec.volume)
            return await dump(spec, volume, node, in: StatedumpCalls.directory)
        },
        NodeHandler(StatedumpCalls.client) { spec, node throws(GD2Error) in
            try await node.dumpClient(
                of: node.knownVolume(spec.volume), at: spec.client.host, pid: spec.client.pid)
        },
        NodeHandler(StatedumpCalls.isDirectory) { path, _ throws(GD2Error) in
            try await isDirectory(path)
        },
    ]

    static func isDirectory(_ path: String) async throws(GD2Error) -> Bool {
        let found: Bool? = await blocking(within: .seconds(3)) {
            var status = stat()
            return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
        }
        guard let found else { throw GD2Error(.timedOut, "timed out reading \(path)") }
        return found
    }

    static func dump(
        _ spec: StatedumpSpec, _ volume: Volume, _ node: any NodeTools, in directory: String
    ) async -> [StatedumpInfo] {
        await withTaskGroup(of: StatedumpInfo.self) { group in
            for process in await node.processes(of: volume)
            where spec.daemon.map({ process.role == .daemon($0) }) ?? true {
                group.addTask { await dump(process, spec.options, volume, node, in: directory) }
            }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.process < $1.process }
        }
    }

    /// The process writes a temporary file and renames it to `NAME.PID.dump.TIME` (GlusterFS
    /// libglusterfs/src/statedump.c, gf_proc_dump_info).
    private static func dump(
        _ process: NodeProcess, _ options: [String], _ volume: Volume, _ node: any NodeTools,
        in directory: String
    ) async -> StatedumpInfo {
        var info = StatedumpInfo(node: "", process: "")
        var target = directory
        switch process.role {
        case .brick(let path):
            info.process = "\(path)"
            target = volume.options[StatedumpCalls.pathOption] ?? directory
        case .daemon(let kind): info.process = kind
        }
        target = overridingPath(in: directory) ?? target
        guard directoryEntries(target) != nil else {
            info.message =
                "\(target) is not a directory; create the directory, or reset the "
                + "volume option server.statedump-path"
            return info
        }
        let optionsFile = "\(directory)/glusterdump.\(process.pid).options"
        if !options.isEmpty {
            let lines = options.map { "\($0)=yes\n" }.joined()
            do { try Data(lines.utf8).write(to: URL(filePath: optionsFile)) } catch {
                info.message = "cannot write \(optionsFile): \(error)"
                return info
            }
        }
        defer {
            attempt("remove", optionsFile) {
                try FileManager.default.removeItem(atPath: optionsFile)
            }
        }
        let before = files(of: process.pid, in: target)
        await node.dump(process, of: volume)
        for _ in 0..<StatedumpLimits.polls {
            if let new = files(of: process.pid, in: target).subtracting(before).max() {
                info.path = "\(target)/\(new)"
                return info
            }
            do { try await Task.sleep(for: StatedumpLimits.poll) } catch { break }
        }
        info.message = "timed out waiting for the statedump; it may still appear in \(target)"
        return info
    }

    /// A `path` in glusterdump.options applies to all processes (statedump.c,
    /// gf_proc_dump_options_init).
    private static func overridingPath(in directory: String) -> String? {
        let file = directory + "/glusterdump.options"
        guard let bytes = try? DurableFile.read(file, atMost: StatedumpLimits.optionsBytes) else {
            return nil
        }
        let settings = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
        return settings.last { $0.hasPrefix("path=") }.map { String($0.dropFirst("path=".count)) }
    }

    private static func files(of pid: Int32, in directory: String) -> Set<String> {
        let names = directoryEntries(directory) ?? []
        return Set(names.filter { $0.contains(".\(pid).dump.") })
    }
}

private enum StatedumpLimits {
    /// The total wait is shorter than gd2-rest's timeout for a node call.
    static let polls = 80
    static let poll = Duration.milliseconds(100)
    static let optionsBytes = 64 << 10
}

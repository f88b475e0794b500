import BrickAPI
import GlusterModel
import HostSystem
import Processes
import VolumeData

/// The file system that a directory is on, as `volume status detail` shows it.
enum FileSystemInfo {
    static func states(_ reports: [BrickReport], of bricks: [Brick]) -> [BrickState] {
        let mounts = ProcFile.contents(of: "/proc/self/mounts") ?? []
        return reports.map { report in
            state(report, bricks.first { $0.index == report.index }?.space, mounts)
        }
    }

    private static func state(_ report: BrickReport, _ limit: BrickSpace?, _ mounts: [UInt8])
        -> BrickState
    {
        var state = BrickState(
            report: report, fileSystem: "", mountOptions: "", capacityBytes: 0, usedBytes: 0,
            freeBytes: 0)
        guard !report.path.isEmpty,
            let usage = DiskReading(spaceAt: report.path, limit: limit).space
        else { return state }
        state.capacityBytes = usage.capacityBytes
        state.freeBytes = usage.freeBytes
        state.usedBytes = usage.usedBytes
        if let mount = mount(of: report.path, in: mounts) {
            state.fileSystem = mount.type
            state.mountOptions = mount.options
            state.report.device = mount.source
        }
        return state
    }

    /// Returns the mount with the longest mount point that contains `path`. It compares bytes for
    /// speed, because a node may have a thousand bricks with one mount each.
    static func mount(
        of path: String, in table: [UInt8]
    ) -> (source: String, type: String, options: String)? {
        let directory = Array(path.utf8) + [UInt8(ascii: "/")]
        var best: [ArraySlice<UInt8>]?
        for line in table.split(separator: UInt8(ascii: "\n")) {
            let fields = line.split(separator: UInt8(ascii: " "), maxSplits: 4)
            guard fields.count >= 4, case let point = fields[1], point.count >= best?[1].count ?? 0,
                directory.starts(with: point),
                point.count == 1 || directory.dropFirst(point.count).first == UInt8(ascii: "/")
            else { continue }
            best = fields
        }
        let texts = best?.map { String(decoding: $0, as: UTF8.self) }
        return texts.map { ($0[0], $0[2], $0[3]) }
    }
}

import BrickFormat
import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import NIOCore
import Synchronization

/// Reads the corrupted files of this node's bricks, and the facts that their repair depends on.
final class CopyInspector: Sendable {
    private struct DiskCall {
        var brick: BrickPath
        var isOverdue = false
    }

    private let checksums = FileChecksums()
    /// The calls that are running, under random keys.
    private let calls = Mutex<[UInt64: DiskCall]>([:])

    func corrupted(_ query: CorruptionQuery, of volume: Volume, on node: any NodeTools)
        async throws(GD2Error) -> CorruptionReport
    {
        let online = await node.onlineBricks(of: volume)
        let limit = min(max(query.limit, 0), BitrotLimits.corruptedObjects)
        var report = CorruptionReport()
        for brick in volume.bricks(of: node.peer) where online.contains(brick.index) {
            let found = try await readDisk(of: brick.path) { () throws(GD2Error) in
                try Self.corrupted(on: brick, after: query.after, limit: limit)
            }
            report.count += found.count
            report.files += found.files
        }
        let first = Set(Set(report.files.map(\.gfid)).sorted().prefix(limit))
        report.files = report.files.filter { first.contains($0.gfid) }.sorted { $0.gfid < $1.gfid }
        return report
    }

    func copies(_ query: ScrubbedCopy.Query, on node: any NodeTools) async throws(GD2Error)
        -> [Int: ScrubbedCopy]
    {
        let volume = try await node.knownVolume(query.volume)
        let bricks = volume.bricks(of: node.peer).filter { query.bricks.contains($0.index) }
        let copies = await bricks.gather { brick -> [(Int, ScrubbedCopy)] in
            do throws(GD2Error) {
                return [(brick.index, try await self.inspect(query.gfid, brick, volume, node))]
            } catch {
                return [(brick.index, ScrubbedCopy(failure: "is unavailable (\(error.message))"))]
            }
        }
        return Dictionary(copies) { first, _ in first }
    }

    private static func corrupted(on brick: Brick, after: String, limit: Int) throws(GD2Error)
        -> CorruptionReport
    {
        let all = try BrickHandle.corrupted(on: brick.path)
        var (report, names) = (CorruptionReport(), FileNames(brick.path))
        report.count = all.count
        for gfid in all.filter({ $0 > after }).sorted().prefix(limit) {
            report.files.append(
                CorruptionReport.File(gfid: gfid, brick: brick.index, path: names.path(of: gfid)))
        }
        return report
    }

    private func inspect(_ gfid: String, _ brick: Brick, _ volume: Volume, _ node: any NodeTools)
        async throws(GD2Error) -> ScrubbedCopy
    {
        let handle = try BrickHandle(gfid, on: brick.path)
        let processes = await node.processes(of: volume)
        guard let process = processes.first(where: { $0.role == .brick(brick.path) }) else {
            return ScrubbedCopy(failure: "is offline")
        }
        let copy = try await readDisk(of: brick.path) { () throws(GD2Error) in
            try self.examine(handle, brick, volume)
        }
        guard copy.content == .corrupted else { return copy }
        // A descriptor would keep using the corrupted copy, and its writes would miss the new copy.
        // No new descriptor can appear, because the brick refuses to open a marked file.
        let descriptors = try await node.runChecked(
            "/usr/bin/find",
            [
                "-L", "/proc/\(process.pid)/fd", "-maxdepth", "1", "-ignore_readdir_race",
                "-samefile", handle.path,
            ], within: .seconds(3))
        guard !descriptors.output.isEmpty else { return copy }
        return ScrubbedCopy(
            failure: "reports that a client has the file open; close the file first")
    }

    private func examine(_ handle: BrickHandle, _ brick: Brick, _ volume: Volume) throws(GD2Error)
        -> ScrubbedCopy
    {
        var status = stat()
        guard lstat(handle.path, &status) == 0 else {
            guard errno == ENOENT else { throw BrickHandle.failure("read", handle.path) }
            return ScrubbedCopy(.missing)
        }
        var copy = ScrubbedCopy(names: handle.names())
        guard status.st_mode & S_IFMT == S_IFREG, !copy.names.isEmpty,
            copy.names.count + 1 == Int(status.st_nlink)
        else {
            return ScrubbedCopy(
                failure: "cannot list all of the file's hard links; mount the volume and "
                    + "restore the file from a backup")
        }
        // If a directory is healed from the brick that has lost a name, the name is deleted on the
        // other bricks (afr-self-heal-name.c, `__afr_selfheal_name_do`).
        for directory in Set(copy.names.map { CorruptedCopy.split($0).directory })
        where try !Self.accused(by: "\(brick.path)/\(directory)", brick, volume).isEmpty {
            return ScrubbedCopy(
                failure: "has a pending heal for the file's directory; wait for the heal to finish")
        }
        copy.accused = try Self.accused(by: handle.path, brick, volume)
        copy.version = try handle.attribute("trusted.ec.version") ?? []
        copy.content = try content(of: handle, isArbiter: brick.isArbiter)
        guard copy.content == .corrupted else { return copy }
        var system = statvfs()
        guard statvfs(handle.path, &system) == 0 else {
            throw BrickHandle.failure("read", handle.path)
        }
        guard Double(system.f_bavail) * Double(system.f_frsize) > Double(status.st_blocks) * 512
        else {
            return ScrubbedCopy(
                failure: "does not have enough space for both the corrupted and repaired copies")
        }
        return copy
    }

    private func content(of handle: BrickHandle, isArbiter: Bool) throws(GD2Error)
        -> ScrubbedCopy.Content
    {
        if try handle.isMarkedCorrupted() { return .corrupted }
        guard !isArbiter, let expected = try handle.currentChecksum() else { return .unsigned }
        guard
            let isEqual = try checksums.matches(
                handle.path, expected, within: BitrotLimits.checksumTime)
        else { return .verifying }
        if isEqual { return .verified }
        // A client may have written to the file meanwhile.
        return try handle.currentChecksum() == expected ? .mismatched : .unsigned
    }

    /// `trusted.afr.VOLUME-client-N` counts the changes that brick N has missed.
    private static func accused(by path: String, _ brick: Brick, _ volume: Volume) throws(GD2Error)
        -> Set<Int>
    {
        var accused: Set<Int> = []
        for other in volume.topology.subvolumes.first(where: { $0.contains(brick) }) ?? [] {
            let name = "trusted.afr.\(volume.head.volfileName)-client-\(other.index)"
            let counters = try BrickHandle.attribute(name, of: path) ?? []
            if counters.contains(where: { $0 != 0 }) { accused.insert(other.index) }
        }
        return accused
    }

    /// Fails at once while an earlier call to the brick is hung, so that a dead disk does not take
    /// another thread for each query.
    private func readDisk<Value: Sendable>(
        of brick: BrickPath, _ body: @escaping @Sendable () throws(GD2Error) -> Value
    ) async throws(GD2Error) -> Value {
        let key = UInt64.random(in: 0...(.max))
        let timeout = GD2Error(.timedOut, "the disk of \(brick) is not responding")
        let isHung = calls.withLock { calls in
            if calls.values.contains(where: { $0.brick == brick && $0.isOverdue }) { return true }
            calls[key] = DiskCall(brick: brick)
            return false
        }
        if isHung { throw timeout }
        let result = await blocking(within: BitrotLimits.queryWait) {
            () -> Result<Value, GD2Error> in
            defer { self.calls.withLock { $0[key] = nil } }
            do throws(GD2Error) { return .success(try body()) } catch { return .failure(error) }
        }
        guard let result else {
            calls.withLock { calls -> Void in calls[key]?.isOverdue = true }
            throw timeout
        }
        return try result.get()
    }
}

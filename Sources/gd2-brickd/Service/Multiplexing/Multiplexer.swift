import EventLoops
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import Processes
import XlatorTables

/// Attaches bricks to a running glusterfsd and detaches them. Tests use a fake implementation.
protocol Multiplexer: Sendable {
    /// Returns the volfile for the version that process `pid` runs, or nil if gd2-pmap has none.
    func volfile(_ id: String, for pid: Int32?) async -> String?
    func attach(_ volfile: String, id: String, to place: SharedProcessID) async throws
    /// Returns once clients are disconnected, and succeeds even if the brick was not attached. The
    /// process exits when its last brick is detached.
    func detach(_ brick: BrickPath, from place: SharedProcessID) async throws
    /// Returns nil if the process is not responding.
    func has(_ brick: BrickPath, in place: SharedProcessID) async -> Bool?
    /// The number of bricks in the process, including bricks that are still closing.
    func openBricks(of pid: Int32) async -> Int
    func listed(in place: SharedProcessID) -> [BrickPath]
    /// Records the bricks of the process. An empty list means that the process has exited.
    func list(_ bricks: [BrickPath], in place: SharedProcessID) throws
    /// Makes the process stop before the brick's disk is unmounted at shutdown.
    func keepMounted(_ brick: BrickPath, for place: SharedProcessID) async
    /// Makes a brick's log a link to the log `shared`, or removes that link if `shared` is nil.
    func link(_ log: String, to shared: String?)
}

/// Uses the RPCs in GlusterFS's glusterfsd-mgmt.c (v10.3).
struct GlusterMultiplexer: Multiplexer {
    let pmap: PmapCall
    let launcher: any ProcessLauncher

    func volfile(_ id: String, for pid: Int32?) async -> String? {
        guard let pid else { return await pmap.volfile(id) }
        let running = await pmap.opVersion(of: pid)
        return await pmap.volfile(
            id, opVersion: running ?? XlatorDirectory.installed()?.opVersion ?? 0)
    }

    /// The process reads the file once, and later fetches the volfile from gd2-pmap by the file's
    /// name (graph.c, `glusterfs_graph_attach`).
    func attach(_ volfile: String, id: String, to place: SharedProcessID) async throws {
        let file = "\(place.runDirectory)/\(id).vol"
        try DurableFile.replace(file, with: Array(volfile.utf8))
        defer { logged("unlink", file, unlink(file)) }
        _ = try await DaemonCall(
            socket: place.socket, operation: DaemonCall.attach, name: file, input: [:]
        ).run()
    }

    func detach(_ brick: BrickPath, from place: SharedProcessID) async throws {
        _ = try await DaemonCall(
            socket: place.socket, operation: DaemonCall.terminate, name: "\(brick)", input: [:]
        ).run()
    }

    func has(_ brick: BrickPath, in place: SharedProcessID) async -> Bool? {
        do { _ = try await DaemonCall.clients(of: brick, at: place.socket) } catch {
            return error.code == .internal ? false : nil
        }
        return true
    }

    /// Each brick has one such thread until its last xlator is torn down (posix-common.c,
    /// `posix_fini`). Counting open files would be more direct, but the sandbox hides them.
    func openBricks(of pid: Int32) async -> Int {
        await blocking(within: .seconds(Int64(Limits.daemonSeconds))) {
            ProcessTable.threads(named: "glfs_posixfsy", of: pid).count
        } ?? .max
    }

    func listed(in place: SharedProcessID) -> [BrickPath] { Self.listed(in: place) }

    static func listed(in place: SharedProcessID) -> [BrickPath] {
        (ProcFile.contents(of: place.list) ?? []).split(separator: UInt8(ascii: "\n")).compactMap {
            try? BrickPath(validating: String(decoding: $0, as: UTF8.self))
        }
    }

    func list(_ bricks: [BrickPath], in place: SharedProcessID) throws {
        guard bricks.isEmpty else {
            return try DurableFile.replace(place.list, with: bricks.flatMap { "\($0)\n".utf8 })
        }
        for file in [place.list, place.socket, place.socket + ".pid"] {
            logged("unlink", file, unlink(file))
        }
    }

    func keepMounted(_ brick: BrickPath, for place: SharedProcessID) async {
        await launcher.end(place.unit, before: "\(brick)", disk: BrickDirectory(path: brick).device)
    }

    func link(_ log: String, to shared: String?) {
        guard let shared else { return BrickLogLink.remove(at: log) }
        BrickLogLink.create(at: log, to: shared, unixSeconds: time(nil))
    }
}

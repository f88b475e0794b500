import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

enum BrickDetailHandlers {
    static let all = [
        NodeHandler(BrickDetailCalls.details) { spec, node throws(GD2Error) in
            let volume = try await node.knownVolume(spec.volume)
            return await withTaskGroup(of: (Int, BrickDetail).self) { group in
                for brick in volume.bricks(of: node.peer) {
                    group.addTask { (brick.index, await detail(spec.part, brick, volume, node)) }
                }
                return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
            }
        },
        NodeHandler(BrickDetailCalls.daemons) { id, node throws(GD2Error) in
            let volume = try await node.knownVolume(id)
            return await node.processes(of: volume).reduce(into: [:]) { daemons, process in
                if case .daemon(let kind) = process.role { daemons[kind] = process.pid }
            }
        },
        NodeHandler(BrickDetailCalls.daemon) { request, node throws(GD2Error) in
            try await daemonDetail(request, node)
        },
        NodeHandler(BrickDetailCalls.hasEntry) { request, node throws(GD2Error) in
            let bricks = try await node.knownVolume(request.volume).bricks(of: node.peer)
            let found = bricks.compactMap { exists(request.name, in: "\($0.path)") }
            guard !found.isEmpty else {
                throw GD2Error(
                    .unavailable, "cannot read the volume's brick directories on the node")
            }
            return found.contains(true)
        },
    ]

    /// GLUSTERD_BRICK_STATUS of GlusterFS's rpc/rpc-lib/src/protocol-common.h.
    private static let brickStatus: UInt32 = 4

    private static func detail(
        _ part: BrickDetailPart, _ brick: Brick, _ volume: Volume, _ node: any NodeTools
    ) async -> BrickDetail {
        var detail = BrickDetail(name: "")
        if part == .open {
            do { detail.open = try await BrickOpenFiles.of(brick, volume, node) } catch {
                detail.message = error.message
            }
            return detail
        }
        guard let command = part.command else {
            detail.files = await blocking(within: .seconds(3)) { files(at: "\(brick.path)") } ?? nil
            if detail.files == nil { detail.message = "cannot read the brick directory" }
            return detail
        }
        do throws(GD2Error) {
            let values = try await node.callBrick(
                brick, of: volume, operation: brickStatus,
                input: ["cmd": "\(command)", "brick-name": "\(brick.path)"])
            part.read(values, into: &detail)
        } catch  where part == .clients && error.code == .conflict {
            // The request fails if there are no clients (server.c, server_priv_to_dict).
            detail.clients = []
        } catch { detail.message = error.message }
        return detail
    }

    /// A daemon accepts the same status request as a brick, if the request names an xlator below
    /// the top one (GlusterFS glusterfsd/src/glusterfsd-mgmt.c, `glusterfs_handle_brick_status`).
    /// Any part other than memory and calls needs a protocol/server xlator, and would crash the
    /// daemon.
    private static func daemonDetail(
        _ request: BrickDetailCalls.DaemonRequest, _ node: any NodeTools
    ) async throws(GD2Error) -> BrickDetail {
        let volume = try await node.knownVolume(request.volume)
        let name = "\(volume.head.volfileName)"
        let cluster = if case .disperse = volume.topology.layout { "disperse" } else { "replicate" }
        let xlators = ["shd": "\(name)-\(cluster)-0", "quotad": name, "snapd": "snapd-\(name)"]
        guard let xlator = xlators[request.kind], let command = request.part.command,
            request.part == .memory || request.part == .calls
        else {
            throw GD2Error(
                .invalid,
                "the \"\(request.part.rawValue)\" status is not available for \(request.kind); "
                    + "use glustercli volume statedump instead")
        }
        let values = try await node.callDaemon(
            request.kind, of: volume, operation: brickStatus, name: "",
            input: ["cmd": "\(command)", "brick-name": xlator])
        var detail = BrickDetail(name: "")
        request.part.read(values, into: &detail)
        return detail
    }

    private static func files(at path: String) -> FileCounts? {
        var system = statvfs()
        guard logged("statvfs", path, statvfs(path, &system)) == 0 else { return nil }
        return FileCounts(
            total: UInt64(system.f_files), free: UInt64(system.f_ffree),
            blockSize: UInt64(system.f_bsize))
    }

    /// Returns nil if the brick is unreadable. Bricks create `.glusterfs` when they first start.
    static func exists(_ name: String, in brick: String) -> Bool? {
        if name == ".glusterfs" || name.contains("/") || access("\(brick)/\(name)", F_OK) == 0 {
            return true
        }
        return errno == ENOENT && access(brick, F_OK) == 0 ? false : nil
    }
}

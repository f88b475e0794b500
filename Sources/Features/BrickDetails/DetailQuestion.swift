import BrickDetailsAPI
import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// Has the bricks of a node say something of themselves.
enum DetailQuestion {
    static let ask = NodeQuery<DetailWish, [Int: BrickDetail]>("brick-details.ask")

    static let handler = NodeHandler(ask) { wish, node throws(GD2Error) in
        let volume = try await node.knownVolume(wish.volume)
        return await withTaskGroup(of: (Int, BrickDetail).self) { group in
            for brick in volume.bricks(of: node.peer) {
                group.addTask { (brick.index, await detail(wish.part, brick, volume, node)) }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    /// GLUSTERD_BRICK_STATUS of GlusterFS's rpc/rpc-lib/src/protocol-common.h.
    private static let brickStatus: UInt32 = 4

    private static func detail(
        _ part: Part, _ brick: Brick, _ volume: Volume, _ node: any NodeTools
    ) async -> BrickDetail {
        var detail = BrickDetail(name: "")
        if part == .open {
            do { detail.open = try await OpenFiles.of(brick, volume, node) } catch {
                detail.message = error.message
            }
            return detail
        }
        guard let command = part.command else {
            detail.files = await blocking(within: .seconds(3)) { files(at: "\(brick.path)") } ?? nil
            if detail.files == nil { detail.message = "its directory cannot be read" }
            return detail
        }
        do throws(GD2Error) {
            let values = try await node.callBrick(
                brick, of: volume, operation: brickStatus,
                input: ["cmd": "\(command)", "brick-name": "\(brick.path)"])
            part.read(values, into: &detail)
        } catch  where part == .clients && error.code == .conflict {
            // server.c, server_priv_to_dict: it fails when there are none.
            detail.clients = []
        } catch { detail.message = error.message }
        return detail
    }

    private static func files(at path: String) -> FileCounts? {
        var system = statvfs()
        guard logged("statvfs", path, statvfs(path, &system)) == 0 else { return nil }
        return FileCounts(
            total: UInt64(system.f_files), free: UInt64(system.f_ffree),
            blockSize: UInt64(system.f_bsize))
    }
}

struct DetailWish: Hashable, Sendable, Codable {
    var volume: VolumeID
    var part: Part
}

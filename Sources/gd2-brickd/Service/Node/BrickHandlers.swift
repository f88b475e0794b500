import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import RESTAPI
import StoreMirror
import XlatorTables

/// Handles queries about brick processes from other daemons.
struct BrickHandlers {
    let supervisor: Supervisor

    var all: [NodeHandler] {
        [
            NodeHandler(RestartCalls.bricks) { subject, _ in
                for _ in 0..<Limits.optionPolls
                where await supervisor.cluster.clusterOptions != subject.clusterOptions {
                    try? await supervisor.host.sleep(for: .milliseconds(Limits.tickMs))
                }
                return await running(subject.volume)
            },
            NodeHandler(RestartCalls.restart) { bricks, _ in
                for (volume, indices) in bricks {
                    for index in indices {
                        await supervisor.restartIfNeeded(.brick(volume, index: index))
                    }
                }
                return true
            },
            NodeHandler(DirectoryState.query) { path, _ in
                await blocking(within: .seconds(Limits.directorySeconds)) {
                    BrickDirectory(path: path).state
                } ?? .unreadable
            },
            NodeHandler(StartCalls.hurry) { name, _ in
                await supervisor.hurry(name)
                return true
            },
            NodeHandler(OpVersionCalls.installed) { _, _ throws(GD2Error) in
                guard let opVersion = XlatorDirectory.installed()?.opVersion else {
                    throw GD2Error(.unavailable, "GlusterFS is not installed on this node")
                }
                return opVersion
            },
            NodeHandler(VolfileCalls.hasXlator) { type, _ throws(GD2Error) in
                GlusterInstallation.find()?.hasXlator(type) == true
            },
            NodeHandler(VolfileCalls.cores) { _, _ throws(GD2Error) in
                sysconf(Int32(_SC_NPROCESSORS_ONLN))
            },
            NodeHandler(OpVersionCalls.version) { _, _ throws(GD2Error) in
                guard let version = GlusterInstallation.find()?.version else {
                    throw GD2Error(.unavailable, "GlusterFS is not installed on this node")
                }
                return version
            },
            NodeHandler(OpVersionCalls.clients) { _, _ throws(GD2Error) in try await clients() },
        ]
    }

    private func running(_ volume: VolumeID) async -> [Int: RunningBrick] {
        var found: [Int: RunningBrick] = [:]
        for slot in await supervisor.slots.serving(volume) {
            guard let brick = slot.desired.brick, case .online(_, let since) = slot.machine.phase,
                let clients = try? await DaemonCall.clients(of: brick.path, at: slot.callSocket)
            else { continue }
            found[brick.index] = RunningBrick(
                onlineSeconds: (supervisor.host.now - since).components.seconds,
                clients: clients.count, needsRestart: await supervisor.needsRestart(slot))
        }
        return found
    }

    /// Throws if a volume has online bricks and none of them responds.
    func clients() async throws(GD2Error) -> [OpVersionInfo.Holder] {
        var (found, queried) = (Set<OpVersionInfo.Holder>(), Set<VolumeID>())
        var online: [VolumeID: VolumeName] = [:]
        for slot in await supervisor.slots.all.values {
            // A client is connected to all bricks of its volume.
            guard case .brick(let brick, let volume) = slot.desired.program,
                !queried.contains(volume.id)
            else { continue }
            if case .online = slot.machine.phase { online[volume.id] = volume.name }
            guard let clients = try? await DaemonCall.clients(of: brick.path, at: slot.callSocket)
            else { continue }
            queried.insert(volume.id)
            found.formUnion(
                clients.map {
                    .init(name: $0.host, volume: "\(volume.name)", opVersion: $0.opVersion)
                })
        }
        if let name = online.first(where: { !queried.contains($0.key) })?.value {
            throw GD2Error(.unavailable, "cannot list the clients of volume \(name)")
        }
        return Array(found)
    }
}

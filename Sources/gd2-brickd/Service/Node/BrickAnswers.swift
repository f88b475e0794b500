import BrickSupervision
import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror
import XlatorTables

/// Answers what other programs ask about the processes of bricks.
struct BrickAnswers {
    let supervisor: Supervisor

    var all: [NodeAnswer] {
        [
            NodeAnswer(RestartQuestion.bricks) { subject, _ in
                for _ in 0..<Limits.optionPolls
                where await supervisor.cluster.clusterOptions != subject.clusterOptions {
                    try? await supervisor.host.sleep(for: .milliseconds(Limits.tickMs))
                }
                return await running(subject.volume)
            },
            NodeAnswer(RestartQuestion.restart) { bricks, _ in
                for (volume, indices) in bricks {
                    for index in indices {
                        await supervisor.restartIfNeeded(.brick(volume, index: index))
                    }
                }
                return true
            },
            NodeAnswer(StartQuestion.hurry) { name, _ in
                await supervisor.hurry(name)
                return true
            },
            NodeAnswer(OpVersionQuestion.installed) { _, _ throws(GD2Error) in
                guard let opVersion = XlatorFolder.installed()?.opVersion else {
                    throw GD2Error(.unavailable, "GlusterFS is not installed on this node")
                }
                return opVersion
            },
            NodeAnswer(OpVersionQuestion.clients) { _, _ in await clients() },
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

    private func clients() async -> [OpVersionInfo.Holder] {
        var (found, asked) = (Set<OpVersionInfo.Holder>(), Set<VolumeID>())
        for slot in await supervisor.slots.all.values {
            // A client is connected to all bricks of its volume.
            guard case .brick(let brick, let volume) = slot.desired.program,
                !asked.contains(volume.id),
                let clients = try? await DaemonCall.clients(of: brick.path, at: slot.callSocket)
            else { continue }
            asked.insert(volume.id)
            found.formUnion(
                clients.map {
                    .init(name: $0.host, volume: "\(volume.name)", opVersion: $0.opVersion)
                })
        }
        return Array(found)
    }
}

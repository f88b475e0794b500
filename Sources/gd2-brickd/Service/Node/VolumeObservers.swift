import Feature
import GlusterModel
import StoreMirror
import VolumeOptions
import XlatorTables

/// Passes each view of the store to the features before the supervisor receives it.
struct VolumeObservers: Sendable {
    let all: [any VolumeObserver]
    let node: LocalNode
    let installedOpVersion = XlatorDirectory.installed()?.opVersion

    func run() async {
        await withDiscardingTaskGroup { group in
            for observer in all { group.addTask { await observer.run(on: node) } }
        }
    }

    func show(_ state: ClusterState, changed: Set<VolumeID>?) async {
        let old = await node.supervisor.cluster
        let isFirst = old.identity == nil
        let isSame =
            changed?.isEmpty == true && old.peers == state.peers
            && old.clusterOptions == state.clusterOptions
        guard state.identity != nil, isFirst || !isSame else { return }
        let ids = (isFirst ? nil : changed) ?? Set(state.volumes.keys).union(old.volumes.keys)
        // Unreadable volumes count as neither deleted nor new.
        let touched = ids.subtracting(state.unreadableVolumes).subtracting(old.unreadableVolumes)
        let volumes = { (state: ClusterState) in
            touched.reduce(into: [VolumeID: Volume]()) { $0[$1] = state.volumes[$1] }
        }
        var update = VolumeUpdate(
            old: isFirst ? nil : volumes(old), new: volumes(state), peers: state.peers
        ) { state.volumes.values.contains(where: $0) }
        update.isUnderGlusterd = [old, state].contains { $0.selfPeer?.isUnderGlusterd == true }
        update.opVersion = ClusterOptions(state.clusterOptions).opVersion ?? installedOpVersion
        await withTaskGroup(of: Void.self) { [update] group in
            group.addTask { for observer in all { await observer.see(update, on: node) } }
            group.addTask { try? await node.supervisor.host.sleep(for: Limits.observerWait) }
            await group.next()
            group.cancelAll()
        }
    }
}

import Feature
import GlusterModel
import HostSystem
import NIOPosix
import Synchronization

/// Handles changes in order. For each change, it runs the `pre` scripts, updates the volume's
/// files, and runs the `post` scripts.
final class HookRunner: VolumeObserver {
    private struct Change: Sendable {
        var old: Volume?
        var new: Volume?
        var calls: [HookCall]
        var files: VolumeFiles
        /// Whether the cluster had no volumes before.
        var isFirst = false
        /// Finishes when the `pre` scripts have run.
        var ready: AsyncStream<Void>.Continuation?
    }

    private enum Work: Sendable {
        case begin([Volume], VolumeFiles)
        case change(Change)
        case identify(Identity)
    }

    /// The inputs of ``NodeFiles``.
    private struct Identity: Equatable, Sendable {
        var peers: [PeerID: Peer]
        var opVersion: Int?
    }

    private let identity = Mutex<Identity?>(nil)

    private let queue = AsyncStream.makeStream(
        of: Work.self, bufferingPolicy: .bufferingNewest(HookLimits.changesWaiting))

    /// Runs the script in a systemd scope that outlives it, so that its mounts stay mounted.
    private static let script = """
        exec >>"$0" 2>&1 </dev/null; umask 022
        [ ! -d /run/systemd/system ] || scope='systemd-run --quiet --scope --'
        $scope timeout -k 5 \(HookLimits.scriptSeconds) "$@"; status=$?
        printf '[%s] status %s: %s\\n' "$(date -u '+%F %T')" $status "$*"
        """

    func see(_ update: VolumeUpdate, on node: any NodeTools) async {
        let latest = Identity(peers: update.peers, opVersion: update.opVersion)
        let isNew = identity.withLock { known in
            defer { known = latest }
            return known != latest
        }
        if isNew { queue.continuation.yield(.identify(latest)) }
        let files = VolumeFiles(
            directories: node.directories, peers: update.peers, makesLinks: !update.isUnderGlusterd)
        guard let before = update.old else {
            queue.continuation.yield(
                .begin(update.new.values.filter { $0.head.snapshot == nil }, files))
            return
        }
        var waits: [AsyncStream<Void>] = []
        var isFirst = before.isEmpty && !update.hasVolume { update.new[$0.id] == nil }
        // A new volume may have the name of a deleted one.
        for id in update.touched.sorted(by: { update.new[$0] == nil && update.new[$1] != nil })
        where before[id] != update.new[id] && (before[id] ?? update.new[id])?.head.snapshot == nil {
            var change = Change(old: before[id], new: update.new[id], calls: [], files: files)
            (change.isFirst, isFirst) = (isFirst, false)
            if !update.isUnderGlusterd {
                change.calls = HookCall.between(
                    change.old, change.new, workdir: node.directories.gluster
                ) {
                    !update.hasVolume {
                        $0.id != id && $0.head.snapshot == nil && $0.head.state == .started
                    }
                }
            }
            if change.calls.contains(where: { !scripts($0, "pre", node).isEmpty }) {
                waits.append(AsyncStream { change.ready = $0 })
            }
            queue.continuation.yield(.change(change))
        }
        for wait in waits { for await _ in wait {} }
    }

    func run(on node: any NodeTools) async {
        var written: Identity?
        for await work in queue.stream {
            switch work {
            case .begin(let volumes, let files):
                try? await NIOThreadPool.singleton.runIfActive { files.replaceAll(with: volumes) }
            case .change(let change): await execute(change, node)
            case .identify(let identity):
                await publish(identity, after: written, node)
                written = identity
            }
        }
    }

    /// A join writes only the new node's file, because a cluster can have a thousand such files.
    private func publish(_ new: Identity, after old: Identity?, _ node: any NodeTools) async {
        let (files, own) = (NodeFiles(directories: node.directories), node.peer)
        let isImporting = new.peers[own]?.isImporting == true
        try? await NIOThreadPool.singleton.runIfActive { () -> Void in
            if let old, !isImporting, old.peers[own] == new.peers[own],
                old.peers.keys.allSatisfy({ new.peers[$0] != nil })
            {
                let changed: [PeerID: Peer] = new.peers.filter { old.peers[$0.key] != $0.value }
                let contents = NodeFiles.contents(of: own, peers: changed, opVersion: new.opVersion)
                if files.update(contents) { return }
            }
            files.write(NodeFiles.contents(of: own, peers: new.peers, opVersion: new.opVersion))
            if !isImporting { files.makeLinks() }
        }
    }

    private func execute(_ change: Change, _ node: any NodeTools) async {
        await run("pre", of: change, node)
        change.ready?.finish()
        try? await NIOThreadPool.singleton.runIfActive {
            if let new = change.new {
                change.files.write(new)
            } else if let old = change.old {
                change.files.remove(old)
            }
        }
        if change.isFirst { await LocalGlusterd().claimUnit(on: node) }
        guard change.calls.contains(where: { !scripts($0, "post", node).isEmpty }) else { return }
        if let new = change.new,
            change.calls.contains(where: { !["set", "reset"].contains($0.operation) })
        {
            await waitForBricks(of: new, after: change.old, node)
        }
        await run("post", of: change, node)
    }

    private func waitForBricks(of volume: Volume, after old: Volume?, _ node: any NodeTools) async {
        let wanted = Set(volume.bricks(of: node.peer).filter(volume.isUp).map(\.index))
        for _ in 0..<HookLimits.brickPolls {
            // A later change may have undone this one.
            guard await [old, volume].contains(node.volume(volume.id)),
                await node.onlineBricks(of: volume) != wanted,
                (try? await Task.sleep(for: HookLimits.brickPoll)) != nil
            else { return }
        }
    }

    /// As in glusterd, a failing script does not abort the operation.
    private func run(_ phase: String, of change: Change, _ node: any NodeTools) async {
        for call in change.calls {
            for path in scripts(call, phase, node) {
                let arguments = ["-c", Self.script, node.directories.logs + "/hooks.log", path]
                await attempt("run hook", path) {
                    try await node.runOutside("/bin/sh", arguments + call.arguments)
                }
            }
        }
    }

    private func scripts(_ call: HookCall, _ phase: String, _ node: any NodeTools) -> [String] {
        let directory = "\(node.directories.gluster)/hooks/1/\(call.operation)/\(phase)"
        let names = directoryEntries(directory) ?? []
        return names.filter {
            $0.hasPrefix("S") && !$0.hasSuffix(".rpmsave") && !$0.hasSuffix(".rpmnew")
        }
        .sorted().map { "\(directory)/\($0)" }
    }
}

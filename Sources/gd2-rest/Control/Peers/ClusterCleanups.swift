import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction

/// The cleanups that transactions deferred because a node was unreachable. The API lists each one
/// until the node has run it or is removed from the cluster.
struct ClusterCleanups {
    let all: [PendingCleanup]

    init(_ view: MirrorView) {
        guard let prefix = view.identity?.keys.pendingCleanups else {
            all = []
            return
        }
        all = view.values.below(prefix)
            .sorted { $0.key < $1.key }
            .compactMap { try? RecordCoding.decode(PendingCleanup.self, from: $0.value) }
    }

    func of(_ peer: PeerID) -> [LeftToCleanInfo] {
        all.filter { $0.peer == peer }.map(Self.info)
    }

    /// Describes the pending cleanups of one job.
    func of(_ job: JobID, _ names: ClusterNames, isOnline: (PeerID) -> Bool) -> [String] {
        all.filter { $0.job == job }.map { left in
            let bricks = left.step.arguments.bricks.map(\.path.description)
                .joined(separator: ", ")
            let node = names.name(of: left.peer)
            return isOnline(left.peer)
                ? "node \(node) has not finished cleaning up \(bricks)"
                : "node \(node) will clean up \(bricks) when it is back online"
        }
    }

    private static func info(_ left: PendingCleanup) -> LeftToCleanInfo {
        LeftToCleanInfo(
            volume: left.step.arguments.name.description,
            volumeID: left.step.arguments.volume.description, job: left.job.description,
            bricks: left.step.arguments.bricks.map(\.path.description),
            since: left.sinceMs.map {
                Date(timeIntervalSince1970: Double($0) / 1_000).formatted(.iso8601)
            })
    }
}

/// The fences of nodes that missed a topology change. A fence lasts until its node sees the change.
struct Fences {
    private let all: [(peer: PeerID, fence: StoredFence)]

    init(_ view: MirrorView) {
        guard let prefix = view.identity?.keys.fences else {
            all = []
            return
        }
        all = view.values.below(prefix)
            .sorted { $0.key < $1.key }
            .compactMap { value in
                let peer = value.key.dropFirst(prefix.count).split(separator: "/").first
                guard let peer = peer.flatMap({ PeerID(String($0)) }),
                    let fence = try? RecordCoding.decode(StoredFence.self, from: value.value)
                else { return nil }
                return (peer, fence)
            }
    }

    var peers: Set<PeerID> { Set(all.map(\.peer)) }

    func of(_ peer: PeerID) -> [FenceInfo] {
        all.filter { $0.peer == peer }.map { _, fence in
            FenceInfo(
                volume: fence.name.description, volumeID: fence.volume.description,
                generation: fence.generation, by: fence.by, job: fence.job.description,
                since: Date(timeIntervalSince1970: Double(fence.sinceMs) / 1_000)
                    .formatted(.iso8601))
        }
    }
}

extension TransactionRunner {
    /// Deletes the pending cleanups and fences of removed nodes, which will never return.
    func forgetRemovedPeers() async {
        let view = mirror.view
        guard view.freshness == .current, let keys = view.identity?.keys else { return }
        for peer in Fences(view).peers where view.values[keys.peer(peer)] == nil {
            _ = try? await store.txn(
                if: [.createRevision(key: keys.peer(peer), equals: 0)],
                then: [.deletePrefix(keys.fences(of: peer))])
        }
        for left in ClusterCleanups(view).all where view.values[keys.peer(left.peer)] == nil {
            let key = keys.pendingCleanup(left.transaction, step: left.number, of: left.peer)
            do {
                _ = try await store.txn(
                    if: [.createRevision(key: keys.peer(left.peer), equals: 0)],
                    then: [.delete(key: key)])
                log.notice(
                    "discarded pending cleanup of removed node",
                    metadata: ["txn": "\(left.transaction)", "peer": "\(left.peer)"])
            } catch {
                log.debug("failed to discard pending cleanup", metadata: ["error": "\(error)"])
            }
        }
    }
}

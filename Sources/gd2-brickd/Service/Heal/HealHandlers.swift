import EventLoops
import Feature
import Formats
import GD2Error
import Glibc
import GlusterModel
import NIOCore
import Synchronization
import Volgen
import VolumeData

/// Handles ``HealCalls``.
enum HealHandlers {
    static let all = [
        NodeHandler(HealCalls.pending) { id, node throws(GD2Error) in
            await counts(of: try await node.knownVolume(id), node)
        },
        NodeHandler(HealCalls.pendingOfMany) { ids, node in
            let found = await ids.gather { id in
                guard let volume = await node.volume(id) else {
                    return [(VolumeID, [Int: HealCount])]()
                }
                return [(id, await counts(of: volume, node))]
            }
            return Dictionary(found) { $1 }
        },
        NodeHandler(HealCalls.notes) { listing, node throws(GD2Error) in
            let volume = try await node.knownVolume(listing.volume)
            let bytes = HealListing.bytesMax / max(volume.bricks(of: node.peer).count, 1)
            return await each(of: volume, node.peer) { brick, latest in
                PendingHeals(
                    brick.path, of: volume, after: listing.after,
                    settledBefore: listing.includesRecent == true ? nil : latest,
                    bytes: bytes)
            }
        },
        NodeHandler(HealCalls.start) { request, node throws(GD2Error) in
            let volume = try await node.knownVolume(request.volume)
            let spared = Set(request.spared ?? [])
            if volume.bricks(of: node.peer).contains(where: { !spared.contains($0.index) }) {
                _ = try await call(request.isFull ? .full : .index, volume, sparing: spared, node)
            }
            return true
        },
        NodeHandler(HealCalls.statistics) { id, node throws(GD2Error) in
            try await call(.statistics, node.knownVolume(id), node)
        },
        SplitBrainHandler.handler, WrittenFilesHandler.handler, FileHealHandler.handler,
        HealReportHandler.handler,
    ]

    static func measure(_ volume: Volume, _ node: any NodeTools) async -> [MetricSample] {
        guard volume.topology.layout.isHealed else { return [] }
        let counts = await pendingEntries(of: volume, node.peer)
        return volume.bricks(of: node.peer).compactMap { brick in
            guard let count = counts[brick.index], count >= 0 else { return nil }
            return MetricSample("gd2_heal_pending_entries", count, ["brick": "\(brick.path)"])
        }
    }

    private static func counts(of volume: Volume, _ node: any NodeTools) async -> [Int: HealCount] {
        let online = await node.onlineBricks(of: volume)
        return await each(of: volume, node.peer) { brick, latest in
            HealIndex(brick.path).count(settledBefore: latest).map { entries in
                HealCount(
                    entries: entries, isOnline: online.contains(brick.index),
                    isUnfilled: FillMark(brick.path).isSet == false ? nil : true,
                    withRecent: latest == nil ? nil : HealIndex(brick.path).count())
            }
        }
    }

    /// Omits the bricks whose index cannot be read in time.
    static func pendingEntries(of volume: Volume, _ peer: PeerID) async -> [Int: Int] {
        await each(of: volume, peer) { HealIndex($0.path).count(settledBefore: $1) }
    }

    static func each<Value: Sendable>(
        of volume: Volume, _ peer: PeerID,
        _ read: @escaping @Sendable (Brick, _ settledBefore: Int?) -> Value?
    ) async -> [Int: Value] {
        let isDispersed = if case .disperse = volume.topology.layout { true } else { false }
        let latest = isDispersed ? time(nil) - HealLimits.settlingSeconds : nil
        var answers: [Int: Value] = [:]
        for brick in volume.bricks(of: peer) where await isFree(brick.path) {
            let answer = await blocking(within: HealLimits.diskWait) {
                defer { reading.withLock { _ = $0.remove(brick.path) } }
                return read(brick, latest)
            }
            if let answer { answers[brick.index] = answer }
        }
        return answers
    }

    /// Allows one query at a time to read a brick. Waits briefly for a running query, but not for a
    /// hung disk, because each read of that disk would block another thread.
    private static func isFree(_ brick: BrickPath) async -> Bool {
        for _ in 0..<HealLimits.readingPolls {
            if reading.withLock({ $0.insert(brick).inserted }) { return true }
            do { try await Task.sleep(for: HealLimits.readingPoll) } catch { return false }
        }
        return false
    }

    private static let reading = Mutex<Set<BrickPath>>([])

    /// `GLUSTERD_BRICK_XLATOR_OP`.
    private static let xlatorOperation: UInt32 = 3

    /// Starts an index heal of this node's bricks. If one is running, the self-heal daemon
    /// schedules one more.
    static func heal(_ volume: Volume, _ node: any NodeTools) async throws(GD2Error) {
        _ = try await call(.index, volume, node)
    }

    /// `gf_xl_afr_op_t` (GlusterFS rpc/rpc-lib/src/protocol-common.h).
    enum Operation: Int {
        case index = 1
        case full = 2
        case statistics = 7
    }

    static func call(
        _ operation: Operation, _ volume: Volume, sparing: Set<Int> = [], _ node: any NodeTools
    ) async throws(GD2Error) -> [String: String] {
        try await node.callDaemon(
            SelfHealDaemon().kind, of: volume, operation: xlatorOperation, name: "",
            input: request(volume, operation, on: node.peer, sparing: sparing))
    }

    /// Builds the request with its target sets, in glusterd's format (glusterd-op-sm.c,
    /// `_add_hxlator_to_dict`).
    static func request(
        _ volume: Volume, _ operation: Operation, on peer: PeerID, sparing: Set<Int> = []
    ) -> [String: String] {
        let kind = if case .disperse = volume.topology.layout { "disperse" } else { "replicate" }
        let sets = volume.topology.subvolumes.enumerated()
            .filter { $0.element.contains { $0.peer == peer && !sparing.contains($0.index) } }
            .map(\.offset)
        var input = ["xl-op": "\(operation.rawValue)", "count": "\(sets.count)"]
        for (place, set) in sets.enumerated() {
            let name = "\(volume.head.volfileName)-\(kind)-\(set)"
            input["xl-\(place)"] = name
            input[name] = "\(set)"
        }
        return input
    }
}

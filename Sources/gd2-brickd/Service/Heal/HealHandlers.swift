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
            guard volume.bricks(of: node.peer).contains(where: { !spared.contains($0.index) })
            else { return true }
            if request.isTracked == true {
                try FullHeals.requireGuard()
                try await FullHeals.start(volume, sparing: spared, node)
            } else {
                _ = try await call(request.isFull ? .full : .index, volume, sparing: spared, node)
            }
            return true
        },
        NodeHandler(HealCalls.statistics) { id, node throws(GD2Error) in
            try await call(.statistics, node.knownVolume(id), node)
        },
        SplitBrainHandler.handler, WrittenFilesHandler.handler, FileHealHandler.handler,
        HealReportHandler.handler, FileReplicaHandler.handler,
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
        let marks = FullHealMarks(state: node.directories.state)
        return await each(of: volume, node.peer) { brick, latest in
            // A crawl can add entries, so its mark is read before the index.
            let hasFullHeal = marks.isAwaited(brick, of: volume)
            let isOnline = online.contains(brick.index)
            var found = count(of: brick, settledBefore: latest, isOnline: isOnline)
            if hasFullHeal { found?.hasFullHeal = true }
            return found
        }
    }

    /// Blocks. Returns nil if the brick's index cannot be read.
    static func count(of brick: Brick, settledBefore latest: Int?, isOnline: Bool) -> HealCount? {
        HealIndex(brick.path).count(settledBefore: latest).map { entries in
            HealCount(
                entries: entries, isOnline: isOnline,
                isUnfilled: FillMark(brick.path).isSet == false ? nil : true,
                withRecent: latest == nil ? nil : HealIndex(brick.path).count(),
                holdsWrites: HealIndex(brick.path).heldWrites()?.isEmpty == false ? true : nil)
        }
    }

    /// The index of a dispersed volume also lists files that were written after this time.
    static func settledBefore(in layout: SubvolumeLayout) -> Int? {
        if case .disperse = layout { time(nil) - HealLimits.settlingSeconds } else { nil }
    }

    /// Omits the bricks whose index cannot be read in time.
    static func pendingEntries(of volume: Volume, _ peer: PeerID) async -> [Int: Int] {
        await each(of: volume, peer) { HealIndex($0.path).count(settledBefore: $1) }
    }

    static func each<Value: Sendable>(
        of volume: Volume, _ peer: PeerID,
        _ read: @escaping @Sendable (Brick, _ settledBefore: Int?) -> Value?
    ) async -> [Int: Value] {
        let latest = settledBefore(in: volume.topology.layout)
        var answers: [Int: Value] = [:]
        for brick in volume.bricks(of: peer) {
            let answer = await self.read(brick.path) { read(brick, latest) }
            answers[brick.index] = answer ?? nil
        }
        return answers
    }

    /// Runs `body`, which reads the brick's disk. Returns nil if the disk does not respond in time.
    static func read<Value: Sendable>(
        _ brick: BrickPath, within limit: TimeAmount = HealLimits.diskWait,
        _ body: @escaping @Sendable () -> Value
    ) async -> Value? {
        guard await isFree(brick) else { return nil }
        return await blocking(within: limit) {
            defer { reading.withLock { _ = $0.remove(brick) } }
            return body()
        }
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

    /// Whether this node's self-heal daemon is connected to all bricks of a replica set. Its
    /// response has a `status` for each one that is not (GlusterFS afr-self-heald.c, `afr_xl_op`).
    static func reachesSet(of brick: Brick, in volume: Volume, _ node: any NodeTools) async -> Bool
    {
        let others = Set(volume.bricks(of: node.peer).map(\.index)).subtracting([brick.index])
        let response = try? await call(.count, volume, sparing: others, node)
        return response?.keys.contains { $0.hasSuffix("-status") } == false
    }

    /// `gf_xl_afr_op_t` (GlusterFS rpc/rpc-lib/src/protocol-common.h).
    enum Operation: Int {
        case index = 1
        case full = 2
        case statistics = 7
        case count = 8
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

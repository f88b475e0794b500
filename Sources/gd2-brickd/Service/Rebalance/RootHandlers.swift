import CoreFoundation
import EventLoops
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore
import VolumeData

/// Handles the ``RootCalls`` that read and write a brick's root directory directly.
enum RootHandlers {
    static let layoutAttribute = "trusted.glusterfs.dht"
    /// A layout that covers the whole hash range. The fields are the commit hash, hash type, range
    /// start and range end (dht-layout.c, `dht_disk_layout_extract`).
    static let wholeRange: [UInt8] = [
        0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255, 255,
    ]
    private static let emptyRange: [UInt8] = [0, 0, 0, 1] + Array(repeating: 0, count: 12)
    private static let diskWait = TimeAmount.seconds(5)
    /// The ctime seconds field of the timestamps, in network byte order (posix-metadata-disk.h).
    private static let ctimeSeconds = 9..<17
    private static let timesBytes = 57

    static let all = [
        NodeHandler(RootCalls.survey) { bricks, node throws(GD2Error) in
            try await visit(bricks, node, root)
        },
        NodeHandler(RootCalls.setLayout) { id, node throws(GD2Error) in
            var isComplete = true
            for brick in try await singleSetVolume(id, node).bricks(of: node.peer)
            where await blocking(within: diskWait, { set(wholeRange, on: "\(brick.path)") }) != true
            {
                isComplete = false
            }
            return isComplete
        },
        NodeHandler(RootCalls.missingLayouts) { ids, node throws(GD2Error) in
            var bricks: [VolumeID: [Brick]] = [:]
            for id in ids { bricks[id] = await node.volume(id)?.bricks(of: node.peer) }
            return try await onDisk { [bricks] in
                bricks.filter { $1.compactMap(root).contains { $0.hasRange == nil } }
                    .map(\.key)
            }
        },
        NodeHandler(RootCalls.addEmptyLayout) { bricks, node throws(GD2Error) in
            try await visit(bricks, node) {
                set(emptyRange, on: "\($0.path)")
            }
        },
    ]

    static func singleSetVolume(_ id: VolumeID, _ node: any NodeTools) async throws(GD2Error)
        -> Volume
    {
        let volume = try await node.knownVolume(id)
        guard volume.topology.subvolumes.count == 1 else {
            throw GD2Error(
                .unavailable,
                "cannot set the DHT layout of the root directory: this step applies only to "
                    + "volumes with one subvolume, and volume \(volume.name) has more"
            )
        }
        return volume
    }

    /// Only the whole range replaces a layout, which has gaps after `remove-brick force`.
    private static func set(_ layout: [UInt8], on root: String) -> Bool {
        guard Xattrs(root).has("trusted.glusterfs.volume-id") else { return false }
        let old = Xattrs(root).read(layoutAttribute, atMost: layout.count)
        let replaces = layout == wholeRange && old?.suffix(8) != layout.suffix(8)
        let mode: Xattrs.Mode = replaces ? .createOrReplace : .create
        return Xattrs(root).set(layoutAttribute, to: layout, mode: mode) || errno == EEXIST
    }

    private static func visit<Value: Sendable>(
        _ wanted: RootCalls.Bricks, _ node: any NodeTools,
        _ body: @escaping @Sendable (Brick) -> Value?
    ) async throws(GD2Error) -> [Int: Value] {
        let bricks = try await node.knownVolume(wanted.volume).bricks(of: node.peer)
            .filter { wanted.ids.contains($0.id) }
        return try await onDisk { bricks.reduce(into: [Int: Value]()) { $0[$1.index] = body($1) } }
    }

    private static func onDisk<Value: Sendable>(_ body: @escaping @Sendable () -> Value)
        async throws(GD2Error) -> Value
    {
        guard let value = await blocking(within: diskWait, body) else {
            throw GD2Error(.timedOut, "a disk is not responding")
        }
        return value
    }

    /// Nil if the brick is unreadable.
    @Sendable private static func root(of brick: Brick) -> BrickRoot? {
        let path = "\(brick.path)"
        var status = stat()
        guard Xattrs(path).has("trusted.glusterfs.volume-id"), stat(path, &status) == 0
        else { return nil }
        let layout = Xattrs(path).read(layoutAttribute, atMost: emptyRange.count)
        guard layout != nil || errno == ENODATA else { return nil }
        return BrickRoot(
            hasRange: layout?.dropFirst(8).contains { $0 != 0 },
            modeAndOwner: [status.st_mode, status.st_uid, status.st_gid],
            hasInvalidTime: hasInvalidTime(on: path), isWritable: access(path, W_OK) == 0)
    }

    private static func hasInvalidTime(on root: String) -> Bool {
        let value = Xattrs(root).read(DirectoryMetadata.timesAttribute, atMost: timesBytes)
        guard let value, value.count == timesBytes else { return false }
        return value[ctimeSeconds].reduce(0) { $0 << 8 | Int64($1) } <= 0
    }
}

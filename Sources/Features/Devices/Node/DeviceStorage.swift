import Disks
package import Feature
import FeatureModel
package import GD2Error
package import GlusterModel
import HostSystem
import Synchronization

/// Creates, grows and removes the storage of this node's bricks.
package final class DeviceStorage: BrickStorage {
    /// The steps and the reconciler must use the same instance, because it has state.
    package static let shared = DeviceStorage()

    /// The spaces that were created since gd2-brickd started. Their volumes may not exist yet.
    private let made = Mutex<[BrickID: BrickSpace]>([:])
    /// The state of each brick's file system after it was last resized.
    private let fitted = Mutex<[BrickID: [UInt64]]>([:])
    /// The trash sweeper, `trash empty` and a step can all remove the same brick. The providers
    /// check and then act, so their calls are idempotent only if they do not overlap.
    private let removals = KeyedLock<BrickID>()

    package func make(_ brick: Brick, _ input: JSONValue?, on node: any NodeTools)
        async throws(GD2Error)
    {
        try await work(on: brick, node) { space, provider throws(GD2Error) in
            if space.kind != .lvm, let problem = await DirectoryFacts.problem(of: space.device) {
                throw GD2Error(.unavailable, problem)
            }
            let limit = SpaceInput.limit(of: brick, in: input)
            try admit(brick, beside: await node.promises(on: space.device), limit: limit)
            try await provider.make(space)
        }
    }

    /// Checks the limit again, because concurrently planned changes may have allocated the same
    /// space.
    func admit(_ brick: Brick, beside known: [BrickID: UInt64], limit: UInt64?) throws(GD2Error) {
        guard let space = brick.space else { return }
        let fits = made.withLock { made in
            var all = made.filter { $0.value.device == space.device }.mapValues(\.promised)
            all.merge(known) { $1 }
            all[brick.id] = space.promised
            guard all.values.reduce(0, +) <= limit ?? .max else { return false }
            made[brick.id] = space
            return true
        }
        guard fits else {
            throw GD2Error(
                .conflict,
                "another operation has just allocated the device's remaining space; "
                    + "try again")
        }
    }

    package func grow(_ brick: Brick, on node: any NodeTools) async throws(GD2Error) {
        try await work(on: brick, node) { space, provider throws(GD2Error) in
            try await provider.mount(space)
            // A restored snapshot or a clone is a different file system, which must be resized
            // again.
            if let known = await state(of: space), fitted.withLock({ $0[brick.id] }) == known {
                return
            }
            try await provider.fit(space)
            let now = await state(of: space)
            fitted.withLock { $0[brick.id] = now }
        }
    }

    private func state(of space: DeviceSpace) async -> [UInt64]? {
        await DirectoryFacts.of(space.brick).map { [UInt64($0.id), $0.bytes, space.bytes] }
    }

    package func shortage(for brick: Brick, on node: any NodeTools) async -> UInt64 {
        guard let space = DeviceSpace(of: brick),
            let free = await space.provider(on: node).freeBytes(for: space)
        else { return 0 }
        return TrashEviction.shortage(grossBytes: space.bytes, freeBytes: free)
    }

    package func close(_ brick: Brick, on node: any NodeTools) async throws(GD2Error) {
        made.withLock { $0[brick.id] = nil }
        fitted.withLock { $0[brick.id] = nil }
        try await work(on: brick, node) { space, provider throws(GD2Error) in
            try await removals.run(for: brick.id) { () async throws(GD2Error) in
                try await provider.close(space)
            }
        }
    }

    package func remove(_ brick: Brick, on node: any NodeTools) async throws(GD2Error) {
        try await work(on: brick, node) { space, provider throws(GD2Error) in
            do throws(GD2Error) {
                try await removals.run(for: brick.id) { () async throws(GD2Error) in
                    try await provider.remove(space)
                }
            } catch {
                // A failed disk must not prevent its bricks from being replaced.
                guard space.kind != .lvm, await hasFailed(space, node) else { throw error }
            }
        }
        made.withLock { $0[brick.id] = nil }
        fitted.withLock { $0[brick.id] = nil }
    }

    private func hasFailed(_ space: DeviceSpace, _ node: any NodeTools) async -> Bool {
        if await DirectoryFacts.problem(of: space.device) != nil { return true }
        let device = Device(peer: node.peer, path: space.device, kind: space.kind, bytes: 0)
        return await DiskMonitor.shared.states(of: [device], on: node)[device.key]?.problem != nil
    }

    private func work(
        on brick: Brick, _ node: any NodeTools,
        _ body: (DeviceSpace, any DeviceProvider) async throws(GD2Error) -> Void
    ) async throws(GD2Error) {
        guard let space = DeviceSpace(of: brick) else {
            throw GD2Error(
                .unavailable,
                "\(brick.path) is on a type of device that this version of gd2-brickd "
                    + "does not support; upgrade gd2-brickd")
        }
        do { try await body(space, space.provider(on: node)) } catch {
            throw GD2Error(error.code, "device \(space.device): \(error.message)")
        }
    }
}

/// Mounts bricks whose disks appeared late, and resizes restored and cloned bricks.
struct SpaceReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "device-mounts", summary: "Mounts and resizes bricks on devices.",
            includesStopped: true, where: { self.isNeeded(by: $0) },
            run: { try await self.run(for: $0, on: $1) })
    }

    let storage: DeviceStorage

    func isNeeded(by volume: Volume) -> Bool {
        volume.head.snapshot == nil && volume.topology.bricks.contains { $0.space != nil }
    }

    func run(for volume: Volume, on node: any NodeTools) async throws(GD2Error) {
        try await volume.bricks(of: node.peer).filter { $0.space != nil }.tryEach {
            try await storage.grow($0, on: node)
        }
    }
}

/// Mounts spaces after a reboot, before their bricks are started.
struct FirstMounts: VolumeObserver {
    /// LVM takes one lock per volume group, so higher concurrency would not help.
    private static let atOnce = 4

    func see(_ update: VolumeUpdate, on node: any NodeTools) async {
        guard update.old == nil else { return }
        let spaces = update.new.values.flatMap { $0.bricks(of: node.peer) }.compactMap(
            DeviceSpace.init)
        _ = await spaces.gather(atOnce: Self.atOnce) { space -> [Bool] in
            guard !Task.isCancelled else { return [] }
            await attempt("mount", space.directory) {
                try await space.provider(on: node).mount(space)
            }
            return []
        }
    }

    func run(on node: any NodeTools) async {}
}

import EventLoops
package import Feature
package import GD2Error
package import GlusterModel
import NIOCore
import Synchronization

/// The pending-heal xattrs of stopped bricks. Their names contain the volume's volfile name.
package struct HealXattrs: Sendable {
    private let volume: VolumeID
    private let bricks: [BrickPath]

    private static let diskWait = TimeAmount.seconds(20)
    /// A thread outlives its timeout, and would undo the renames of a later attempt.
    private static let busy = Mutex<Set<String>>([])

    package init(volume: VolumeID, bricks: [BrickPath]) {
        (self.volume, self.bricks) = (volume, bricks)
    }

    /// An empty mount point must not pass for a brick without pending heals.
    package func requireMounted() async throws(GD2Error) {
        try await onEachBrick { (path: String) throws(GD2Error) in
            guard CloneXattrs.owner(of: path) != volume else { return }
            throw GD2Error(
                .unavailable,
                "cannot read the volume ID of brick \(path); check that its disk is mounted")
        }
    }

    package func rename(from old: Set<VolumeName>, to new: VolumeName, on node: any NodeTools)
        async throws(GD2Error)
    {
        try await onEachBrick { (path: String) throws(GD2Error) in
            guard Self.busy.withLock({ $0.insert(path).inserted }) else {
                throw GD2Error(
                    .unavailable, "the pending heals of \(path) are still being updated; try again")
            }
            defer { Self.busy.withLock { _ = $0.remove(path) } }
            for name in old {
                try CloneXattrs(volume: volume, former: "\(name)", own: "\(new)").put(on: path)
            }
        }
        // Nothing repeats the renames after the commit, so they must survive a power failure.
        for brick in bricks {
            let synced = try await node.runOutside("/bin/sync", ["--file-system", "\(brick)"])
            guard synced.status == 0 else {
                throw GD2Error(.unavailable, "cannot sync brick \(brick): \(synced.errors)")
            }
        }
    }

    private func onEachBrick(_ body: @escaping @Sendable (String) throws(GD2Error) -> Void)
        async throws(GD2Error)
    {
        for brick in bricks {
            let result: Result<Void, GD2Error>? = await blocking(within: Self.diskWait) {
                Result { () throws(GD2Error) in try body("\(brick)") }
            }
            guard let result else {
                throw GD2Error(
                    .timedOut, "cannot update the pending heals of \(brick): timed out; try again")
            }
            try result.get()
        }
    }
}

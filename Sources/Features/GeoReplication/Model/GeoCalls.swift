package import Feature
package import FeatureAPI
package import GlusterModel

/// The node calls of geo-replication.
package enum GeoCalls {
    package static let makeKey = NodeAction<VolumeID, GeoKeyPair>("geo-replication.make-key")
    /// The SSH connection alone may take 10 s.
    package static let visit = NodeAction<Visit, RemoteVolume>(
        "geo-replication.visit", timeout: .seconds(30))
    /// Returns whether the host accepts the key, and throws if that is unknown.
    package static let tryKey = NodeAction<Login, Bool>(
        "geo-replication.try-key", timeout: .seconds(30))
    package static let installKey = NodeAction<VolumeID, Bool>("geo-replication.install-key")
    package static let keys = NodeAction<AcceptedKeys, Bool>("geo-replication.keys")
    package static let seed = NodeAction<Seed, Bool>("geo-replication.seed")
    package static let resetSyncTime = NodeAction<Reset, Bool>("geo-replication.reset-sync-time")
    package static let online = NodeQuery<VolumeID, Set<Int>>("geo-replication.online")
    /// The indices of the online bricks, without those that still await their first heal.
    package static let filled = NodeQuery<VolumeID, Set<Int>>("geo-replication.filled")
    /// By the ID of a session's secondary volume, the bricks whose changelogs reach back to the
    /// session's position.
    package static let history = NodeQuery<VolumeID, [String: Set<Int>]>("geo-replication.history")
    package static let workers = NodeQuery<VolumeID, [WorkerLine]>("geo-replication.workers")
    /// Up to three names in the volume's root.
    package static let contents = NodeQuery<Target, [String]>("geo-replication.contents")
    package static let space = NodeQuery<Target, Space>("geo-replication.space")

    package struct Visit: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var address: String
        package var port: Int

        package init(volume: VolumeID, address: String, port: Int) {
            (self.volume, self.address, self.port) = (volume, address, port)
        }
    }

    package struct Login: Sendable, Codable {
        package var visit: Visit
        /// The record of the ``GeoKeyPair``.
        package var record: String

        package init(visit: Visit, record: String) { (self.visit, self.record) = (visit, record) }
    }

    package struct Seed: Sendable, Codable {
        package var volume: VolumeID
        package var remote: String

        package init(volume: VolumeID, remote: String) {
            (self.volume, self.remote) = (volume, remote)
        }
    }

    package struct Reset: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var remote: VolumeID
        /// Nil from older nodes.
        package var session: GeoSession?

        package init(volume: VolumeID, remote: VolumeID, session: GeoSession) {
            (self.volume, self.remote, self.session) = (volume, remote, session)
        }
    }

    package struct WorkerLine: Hashable, Sendable, Codable {
        /// The ID of the session's secondary volume.
        package var remote: String
        package var brick: Int
        package var worker: GeorepWorker
        /// For a brick that is being removed: when this node finished migrating its files, and the
        /// time up to which its changes have been replicated. Both are in seconds since 1970.
        /// For other bricks, `copiedUntil` is when the oldest uncopied changelog was closed, or the
        /// current time. It is nil from older versions.
        package var emptiedAt: Int?
        package var copiedUntil: Int?
        /// True if the brick has no sync time yet.
        package var isUncrawled: Bool?

        package init(remote: String, brick: Int, worker: GeorepWorker) {
            (self.remote, self.brick, self.worker) = (remote, brick, worker)
        }
    }

    package struct Target: Hashable, Sendable, Codable {
        /// Nil for a volume of this cluster.
        package var host: String?
        package var volume: String

        package init(host: String? = nil, volume: String) {
            (self.host, self.volume) = (host, volume)
        }
    }

    package struct Space: Hashable, Sendable, Codable {
        package var usedBytes: UInt64
        package var freeBytes: UInt64

        package init(usedBytes: UInt64, freeBytes: UInt64) {
            (self.usedBytes, self.freeBytes) = (usedBytes, freeBytes)
        }
    }
}

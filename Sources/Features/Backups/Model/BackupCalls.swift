package import BrickFormat
package import Feature
package import FeatureAPI
package import GlusterModel

package enum BackupCalls {
    /// Throws if the node cannot run a worker. The argument is unused.
    package static let check = NodeQuery<Bool, Bool>("backups.check")
    /// Runs a short operation, and waits for it. Only `open` can write: it creates a repository.
    package static let call = NodeAction<BackupSpec, BackupReport>(
        "backups.call", timeout: .seconds(BackupLimits.callSeconds + 7))
    /// Starts a worker, unless it exists or the store does not assign it to the node.
    package static let start = NodeAction<BackupSpec, Bool>("backups.start")
    /// Renews the lease of the named worker, or stops it, as the store requires. Returns nil if the
    /// node has no such worker. May wait for ``BackupLimits/reportWait``.
    package static let poll = NodeAction<String, BackupReport?>("backups.poll")
    package static let tally = NodeQuery<BrickTally, BrickTally>("backups.tally")
    /// Returns the paths that are old enough on one of the node's bricks.
    package static let oldPaths = NodeQuery<PathAges, [String]>("backups.old-paths")
    /// Returns the indices of the node's bricks that have only `storage.reserve` left.
    package static let fullBricks = NodeQuery<VolumeID, [Int]>("backups.full-bricks")
    /// Responds to ``BackupReport/needsEvidence``.
    package static let deliver = NodeAction<BackupEvidence.Delivery, Bool>("backups.deliver")
}

/// The input of Node/Worker/worker.py.
package struct BackupSpec: Hashable, Sendable, Codable {
    package enum Operation: String, Sendable, Codable {
        case open, list, voters, backup, inspect, restore, clean, drill, prune
    }

    package struct Mount: Hashable, Sendable, Codable {
        /// The volume's name, for messages.
        package var name: VolumeName
        package var formerNames: [VolumeName]?
        package var volfile: VolumeName
        /// The name of the graph's top xlator.
        package var top: VolumeName
        package var layout: String
        /// True if the bricks map root to an unprivileged user.
        package var isSquashed: Bool?
        /// The shard size of new files, or nil without sharding.
        package var shardBytes: Int?

        /// `served` is the volume itself, or the hidden volume of its snapshot.
        package init(_ served: Volume, of volume: Volume) {
            (name, volfile, top) = (volume.name, served.name, served.head.volfileName)
            formerNames = volume.head.formerNames
            isSquashed = ["server.root-squash", "server.all-squash"].contains {
                (served.options[$0] ?? "off") != "off"
            }
            if served.options["features.shard"] == "on" {
                let size = ByteSize.bytes(served.options["features.shard-block-size"] ?? "64MB")
                shardBytes = size.flatMap { Int(exactly: $0.rounded(.down)) } ?? 0
            }
            layout =
                switch served.topology.layout {
                case .distribute: "distribute"
                case .replicate: "replicate"
                case .disperse: "disperse"
                }
        }
    }

    package struct Policy: Hashable, Sendable, Codable {
        package var origin: String
        package var lastGood: String
        package var keep: BackupRetention
        /// For `list`: assume that another backup completes at this Unix time.
        package var nextSeconds: Int64?
        /// If set, a backup from after this Unix time with another `keep` tag can hold the policy.
        package var confirmedSeconds: Int64?
        /// ``BackupPlan/confirmedDropSeconds``.
        package var confirmedDropSeconds: Int64?

        package init(_ good: GoodBackup, keep: BackupRetention) {
            (origin, lastGood, self.keep) = (good.origin, good.run, keep)
        }
    }

    package var operation: Operation
    package var target: BackupTarget
    /// ``BackupRun/worker``. Nil for a short operation.
    package var run: String?
    package var limit: UInt64?
    /// For `open`: `create` or `dry-run` if the repository need not exist.
    package var creation: String?
    package var allowsRootDir: Bool?
    /// The host and the `origin` tag of a new backup, or of those to list.
    package var host: String?
    package var origin: String?
    package var tags: [String: String] = [:]
    /// Nil for the store.
    package var mount: Mount?
    /// When the mounted snapshot was taken. Nil if the mount is of the volume itself.
    package var takenSeconds: Int64?
    package var definition: VolumeDefinition?
    /// The files in the last good backup, from which the progress is estimated.
    package var expectedFiles: Int64?
    /// ``BackupPlan/baseline``.
    package var baseline: BackupTotals?
    /// Read every file, even if it looks unchanged.
    package var isFull: Bool?
    /// The state of the volume at the start, and whether the worker can request final evidence.
    package var evidence: BackupEvidence?
    package var awaitsEvidence: Bool?
    /// The restic snapshot to restore, or the ``GoodBackup/run`` to drill.
    package var backup: String?
    package var restore: BackupRun.Restore?
    /// What `prune` keeps. With policies, `list` returns ``BackupReport/expiring``.
    package var policies: [Policy]?
    package var isThorough: Bool?

    package init(_ operation: Operation, _ target: BackupTarget) {
        (self.operation, self.target) = (operation, target)
    }
}

/// The progress or the result of a worker.
package struct BackupReport: Hashable, Sendable, Codable {
    package enum State: String, Sendable, Codable {
        case running, done, failed
        /// The worker has exited without a result.
        case dead
    }

    /// A backup, with the tags of its receipt.
    package struct Entry: Hashable, Sendable, Codable {
        package var id: String
        /// The volume's name, or ``storeHost``.
        package var host: String
        package var seconds: Int64
        package var tags: [String: String]
        /// Nil if the backup is incomplete.
        package var receipt: String?
        package var doubts: [String]?

        package init(id: String, host: String, seconds: Int64, tags: [String: String]) {
            (self.id, self.host, self.seconds, self.tags) = (id, host, seconds, tags)
        }
    }

    /// `STORE_HOST` in catalog.py.
    package static let storeHost = "gd2.store"

    package var state: State
    package var percent = 0
    package var text: String
    package var next: String?
    /// The command for the doctor to suggest, if repeating the run cannot help.
    package var command: String?
    /// The ``BackupTarget/deadWorkers`` whose locks are removed.
    package var unlocked: [String] = []
    /// True if a restore has not deleted its staging directory.
    package var hasStaging: Bool?
    package var drill: DrillFindings?
    package var needsEvidence: Bool?
    /// A doubtful backup sets only `saved`.
    package var saved: BackupTotals?
    package var good: GoodBackup?
    package var definition: VolumeDefinition?
    package var backups: [Entry]?
    /// The backups that a prune would delete. Older versions do not report them.
    package var expiring: [Entry]?
    /// For each origin that a prune has skipped, the newer retention that its backups carry.
    package var held: [String: BackupRetention]?
    /// For each origin that a prune has held, ``BackupPlan/dropSeconds``.
    package var drops: [String: Int64]?
    package var voters: [String]?
    /// The results of `open`.
    package var repository: String?
    package var isNew: Bool?
    package var hostKeys: String?
    package var fingerprint: String?
    /// The GlusterFS volume that a directory target is on.
    package var volume: String?

    package init(_ state: State, _ text: String = "") { (self.state, self.text) = (state, text) }
}

/// The `volume.json` in a backup. Later versions must be able to read it.
package struct VolumeDefinition: Hashable, Sendable, Codable {
    package var schema = 1
    package var name: String
    package var layout: SubvolumeLayout
    /// Only for people to read.
    package var bricks: [String]
    package var options: [String: String]
    package var quota: [QuotaLimits]
    /// Why the limits have the paths from when they were set, instead of the current ones.
    package var quotaProblem: String?
    package var hasThinArbiter: Bool?

    package init(_ volume: Volume, bricks: [String], quota: [QuotaLimits]) {
        (name, layout, options) = ("\(volume.name)", volume.topology.layout, volume.options)
        (self.bricks, self.quota) = (bricks, quota)
        hasThinArbiter = volume.topology.thinArbiter != nil
    }
}

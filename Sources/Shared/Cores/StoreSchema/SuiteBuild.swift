import GlusterModel

/// A feature whose records may be stored only once every program on every node can read them.
public struct FeatureGate: Hashable, Sendable {
    public var name: String
    /// The first store schema in which the gate is open.
    public var schema: Int

    public init(_ name: String, schema: Int) {
        self.name = name
        self.schema = schema
    }

    /// Volumes with a thin arbiter: an older reader would compute the wrong digest and ignore the
    /// volume.
    public static let thinArbiter = FeatureGate("thin-arbiter", schema: 2)
    /// Rotation of both CAs: a node that does not support it would be locked out.
    public static let caRotation = FeatureGate("authority-exchange", schema: 2)
    /// Brick replacement: older programs do not support its step, journal and records, and the new
    /// brick must not start until the others have recorded that it is empty.
    public static let replaceBrick = FeatureGate("replace-brick", schema: 2)
    /// Journals that are written together with their lock, which names their fence: an older node
    /// would refuse the steps.
    public static let jointLock = FeatureGate("joint-lock", schema: 2)
    /// Keys below `features/`: an older gd2-store refuses them to its callers and to other nodes.
    public static let featureKeys = FeatureGate("feature-keys", schema: 3)
    /// Bricks that are kept stopped: an older gd2-brickd would start them.
    public static let resetBrick = FeatureGate("reset-brick", schema: 3)
    /// Networks: an older gd2-pmap would send clients to addresses that they may not reach.
    public static let networks = FeatureGate("networks", schema: 3)
    /// Keys below `events/`: an older gd2-store refuses them to its callers and to other nodes.
    public static let events = FeatureGate("events", schema: 3)
    /// Former names of volumes: an older gd2-pmap would not serve them.
    public static let rename = FeatureGate("rename", schema: 3)
    /// Moved bricks, and new ones beside a thin arbiter: an older gd2-brickd would not update the
    /// arbiter.
    public static let moveBrick = FeatureGate("move-brick", schema: 3)
    /// Multiplexing and server quorum: an older gd2-brickd would kill shared processes and would
    /// not stop bricks on loss of quorum.
    public static let clusterOptions = FeatureGate("cluster-options", schema: 3)
    /// Devices and snapshots on ZFS: older versions cannot read ZFS device records, and would
    /// treat ZFS snapshots as thin volumes.
    public static let zfs = FeatureGate("zfs", schema: 4)
    /// The volume options of GlusterFS 11: an older gd2-pmap would leave them out of volfiles.
    public static let gluster11Options = FeatureGate("glusterfs-11-options", schema: 4)
    /// gfproxy and user xlators: an older gd2-pmap would leave them out of volfiles.
    public static let extendedGraphs = FeatureGate("extended-graphs", schema: 4)
    /// The provisioner role: an older gd2-rest cannot read such a user, or list any users.
    public static let provisioner = FeatureGate("provisioner-role", schema: 4)
    /// The HTTPS CA: an older gd2-store refuses to write its keys.
    public static let httpsCA = FeatureGate("https-ca", schema: 5)
    /// Dependents that follow or pause with their volume: an older gateway node would fail when an
    /// exported volume is stopped or renamed.
    public static let dependents = FeatureGate("dependents", schema: 5)
}

/// A build of gd2: the store schemas that it supports, and the schema that each feature requires. A
/// new gate takes the next schema number after the newest one above.
public struct SuiteBuild: Hashable, Sendable {
    public var version: String
    /// The oldest store schema that this build supports.
    public var lowest: Int
    public var gates: [FeatureGate]

    public init(version: String, lowest: Int = 1, gates: [FeatureGate]) {
        self.version = version
        self.lowest = lowest
        self.gates = gates
    }

    /// The running build.
    public static let current = SuiteBuild(
        version: suiteVersion,
        gates: [
            .thinArbiter, .caRotation, .replaceBrick, .jointLock, .featureKeys, .resetBrick,
            .networks, .events, .clusterOptions, .rename, .moveBrick, .zfs, .gluster11Options,
            .extendedGraphs, .provisioner, .httpsCA, .dependents,
        ])

    public var newest: Int { max(lowest, gates.map(\.schema).max() ?? SchemaPlan.first) }

    public var report: BuildReport {
        BuildReport(version: version, lowest: lowest, newest: newest)
    }
}

/// The build that a program reports. The report is kept after the program exits.
public struct BuildReport: Hashable, Sendable, Codable {
    public var version: String
    public var lowest: Int
    public var newest: Int

    public init(version: String, lowest: Int, newest: Int) {
        self.version = version
        self.lowest = lowest
        self.newest = newest
    }

    /// `schema 1` or `schemas 1 to 2`.
    public static func schemas(_ lowest: Int, _ newest: Int) -> String {
        lowest == newest ? "schema \(newest)" : "schemas \(lowest) to \(newest)"
    }

    private var schemas: String { Self.schemas(lowest, newest) }

    /// Returns why this build of `program` cannot use a store at schema `present`, or nil if it
    /// can.
    public func refusal(of program: String, at present: Int) -> String? {
        if present > newest {
            return
                "\(program) \(version) is too old for this cluster: it supports \(schemas), but "
                + "the cluster's configuration uses schema \(present) and cannot be downgraded; "
                + "install the version that the other nodes run (see glustercli cluster version)"
        }
        if present < lowest {
            return
                "\(program) \(version) is too new for this cluster: it supports \(schemas), "
                + "but the cluster's configuration still uses schema \(present). Reinstall "
                + "the version that the other nodes run (see glustercli cluster version), "
                + "then upgrade all nodes to an intermediate version that supports schema "
                + "\(lowest)"
        }
        return nil
    }
}

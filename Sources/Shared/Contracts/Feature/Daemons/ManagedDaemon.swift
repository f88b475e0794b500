public import Formats
public import GlusterModel
public import Volgen

/// A kind of process that runs beside the bricks of a node, such as the self-heal daemon.
///
/// Every member must be a pure function of the volumes and the peer. gd2-brickd and gd2-pmap
/// evaluate them again whenever those change.
public protocol ManagedDaemon: Sendable {
    /// Its name in volfile IDs, units and reports: `shd`.
    var kind: String { get }
    /// Its name in messages: "self-heal daemon".
    var title: String { get }
    /// Its log file is `<logName>-<volume>.log`, or `<logName>.log` for a per-node daemon.
    var logName: String { get }
    var scope: DaemonScope { get }
    /// Whether it may start only with a topology that the store has confirmed since gd2-brickd
    /// started. With an outdated topology it would damage files.
    var needsConfirmedTopology: Bool { get }
    /// Whether the bricks of a volume that needs this daemon cannot be multiplexed.
    var needsOwnBrickProcesses: Bool { get }
    /// Whether it exits after completing the volume's task of its kind (``VolumeHead/tasks``). It
    /// is started again for the next task, or if it exited without reporting completion.
    var isTask: Bool { get }
    /// The key in ``VolumeHead/tasks`` of the one-time work that it does, if any. The daemon does
    /// not run if that task is from an earlier epoch.
    var oneTimeTaskKind: String? { get }
    /// Whether a volume change waits for the daemon to run. A daemon that depends on another site
    /// may be down for days.
    var isAwaited: Bool { get }
    /// Changes when the daemon must restart with different arguments, other than for a topology
    /// change.
    var variant: String { get }
    /// The processes of this kind that `volume` may need on `peer`. Each has its own `kind`.
    func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon]
    /// Whether it is a `glusterfs` process with a volfile rather than a separate program.
    var isGlusterFS: Bool { get }
    /// The name that clients look up in the port map, or nil if it has no `protocol/server`.
    func servedName(of volume: Volume) -> String?
    /// The program to run instead of `glusterfs`.
    func program(for volume: Volume, on peer: PeerID, _ start: DaemonStart) -> DaemonProgram?
    /// Arguments for `glusterfs` in addition to the common ones. `peer` is the ID that the node's
    /// bricks report.
    func arguments(on peer: PeerID) -> [String]
    /// The same, including arguments that depend on the volumes served.
    func arguments(for volumes: [Volume], on peer: PeerID) -> [String]
    /// Whether the started `volume` needs the daemon on `peer`, which has some of its bricks.
    func isWanted(by volume: Volume, on peer: PeerID) -> Bool
    /// `graphs` has an empty graph for each of the daemon's started volumes, sorted by name. A
    /// per-volume daemon gets at most one.
    func volfile(
        _ graphs: [GraphBuilder], on peer: PeerID
    ) throws(VolgenError) -> Volfile
}

extension ManagedDaemon {
    public var needsConfirmedTopology: Bool { false }
    public var isTask: Bool { false }
    public var oneTimeTaskKind: String? { isTask ? kind : nil }
    public var needsOwnBrickProcesses: Bool { false }
    public var isAwaited: Bool { true }
    public var isGlusterFS: Bool { true }
    public var variant: String { "" }
    public func servedName(of volume: Volume) -> String? { nil }
    public func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon] { [self] }
    public func program(
        for volume: Volume, on peer: PeerID, _ start: DaemonStart
    ) -> DaemonProgram? { nil }
    public func arguments(on peer: PeerID) -> [String] { [] }
    public func arguments(for volumes: [Volume], on peer: PeerID) -> [String] {
        arguments(on: peer)
    }

    /// The daemon's task for `volume`, if any.
    public func task(of volume: Volume) -> VolumeTask? {
        guard isTask, let task = volume.head.tasks?[kind], !task.isStopped else { return nil }
        return task
    }
}

public enum DaemonScope: Hashable, Sendable {
    /// One process for each volume that needs it.
    case volume
    /// One process for all volumes of the node.
    case node
}

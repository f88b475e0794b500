public import Formats
public import GlusterModel
public import Volgen

/// A kind of process that runs beside the bricks of a node, such as the self-heal daemon.
///
/// All of it is a pure function of volumes and peer: gd2-brickd and gd2-pmap ask again whenever
/// these change.
public protocol ManagedDaemon: Sendable {
    /// Its name in volfile ids, units and reports: `shd`.
    var kind: String { get }
    /// Its name in messages: "self-heal daemon".
    var title: String { get }
    /// Its log file is `<logName>-<volume>.log`, or `<logName>.log` where one serves the node.
    var logName: String { get }
    var scope: DaemonScope { get }
    /// Whether it may only start with a topology that the store has confirmed in this run of
    /// gd2-brickd: with an older one it would harm files.
    var needsConfirmedTopology: Bool { get }
    /// Whether the bricks of a volume that wants it can't be multiplexed.
    var needsOwnBrickProcesses: Bool { get }
    /// Whether it ends when it has done the volume's task of its kind (``VolumeHead/tasks``). It
    /// runs again for the next one, and also when it ended without saying that it is done.
    var isTask: Bool { get }
    /// Whether a change of the volume waits until it runs. One that needs another site may be down
    /// for days.
    var isAwaited: Bool { get }
    /// Another where it has to start again with other words, beside a change of the topology.
    var variant: String { get }
    /// The processes of this kind that `volume` may need on `peer`, each of a kind of its own.
    func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon]
    /// Whether it is a `glusterfs`, with a volfile, rather than a program of its own.
    var isGlusterFS: Bool { get }
    /// What clients ask the port map for; nil if it has no `protocol/server`.
    func servedName(of volume: Volume) -> String?
    /// The program of its own.
    func program(for volume: Volume, on peer: PeerID, _ start: DaemonStart) -> DaemonProgram?
    /// Words that `glusterfs` gets beside those that every process gets. `peer` is the id that the
    /// node's bricks report.
    func arguments(on peer: PeerID) -> [String]
    /// Those that depend on what it serves, too.
    func arguments(for volumes: [Volume], on peer: PeerID) -> [String]
    /// Whether `volume` needs it on `peer`, which has bricks of it, while the volume is started.
    func isWanted(by volume: Volume, on peer: PeerID) -> Bool
    /// `graphs`: an empty one for each of its volumes that is started, by name; one at most where
    /// each volume has its own.
    func volfile(
        _ graphs: [GraphBuilder], on peer: PeerID
    ) throws(VolgenError) -> Volfile
}

extension ManagedDaemon {
    public var needsConfirmedTopology: Bool { false }
    public var isTask: Bool { false }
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

    /// The task that it does for `volume`, if any.
    public func task(of volume: Volume) -> VolumeTask? {
        guard isTask, let task = volume.head.tasks?[kind], !task.isStopped else { return nil }
        return task
    }
}

public enum DaemonScope: Hashable, Sendable {
    /// One process for each volume that wants it.
    case volume
    /// One process for all volumes of the node.
    case node
}

import Feature
import GlusterModel
import Logging

/// A process that belongs on this node, either running or stopped.
struct DesiredProcess: Sendable {
    enum Program: Sendable {
        case brick(Brick, Volume)
        /// Includes the volumes that the daemon serves, sorted by name.
        case daemon(any ManagedDaemon, [Volume])
    }

    var role: ProcessRole
    var program: Program
    /// The identity of the process: a change of key replaces the process. gd2-brickd uses the key
    /// to recognise processes after a restart, so keys must be stable across versions.
    var key: String
    var isUp: Bool
    /// Incremented to retry a failed process immediately.
    var request = 0

    var brick: Brick? {
        if case .brick(let brick, _) = program { brick } else { nil }
    }

    /// The name that clients look up in the port map, and its volume.
    var served: (name: String, volume: Volume)? {
        switch program {
        case .brick(let brick, let volume): ("\(brick.path)", volume)
        case .daemon(let daemon, let volumes):
            volumes.first.flatMap { volume in daemon.servedName(of: volume).map { ($0, volume) } }
        }
    }

    var isGlusterFS: Bool {
        if case .daemon(let daemon, _) = program { daemon.isGlusterFS } else { true }
    }

    /// Whether changes to the volume wait for this process.
    var isAwaited: Bool {
        if case .daemon(let daemon, _) = program { daemon.isAwaited } else { true }
    }

    /// The volumes that the process serves.
    var volumes: [VolumeID] {
        switch program {
        case .brick(_, let volume): [volume.id]
        case .daemon(_, let volumes): volumes.map(\.id)
        }
    }

    /// The task after which the process exits. Nil if it runs until it is stopped.
    var task: VolumeTask? {
        guard case .daemon(let daemon, let volumes) = program else { return nil }
        return volumes.first.flatMap(daemon.task)
    }

    /// Log metadata with the names that an administrator would recognise.
    var logFields: Logger.Metadata {
        switch (program, role) {
        case (.brick(let brick, let volume), _):
            ["volume": "\(volume.name)", "brick": "\(brick.path)"]
        case (.daemon(_, let volumes), .daemon(let kind, .some)) where volumes.count == 1:
            ["volume": "\(volumes[0].name)", "daemon": "\(kind)"]
        case (.daemon, let role): ["daemon": "\(role)"]
        }
    }
}

/// Which processes belong on a node: a pure function of its volumes.
struct ProcessPlan: Sendable {
    let peer: PeerID
    let daemons: [any ManagedDaemon]

    /// The bricks of `volume` and its per-volume daemons.
    func processes(of volume: Volume) -> [DesiredProcess] {
        let bricks = volume.allBricks(of: peer)
        guard !bricks.isEmpty else { return [] }
        let isUp = volume.head.state == .started
        return bricks.map { brick in
            DesiredProcess(
                role: .brick(volume.id, index: brick.index), program: .brick(brick, volume),
                key: "brick \(brick.path)", isUp: volume.isUp(brick),
                request: volume.head.startRequests)
        }
            + parts(of: volume).filter { isWanted($0, by: volume) }.map { daemon in
                DesiredProcess(
                    role: .daemon(kind: daemon.kind, volume.id),
                    program: .daemon(daemon, [volume]), key: Self.key(daemon, volume), isUp: isUp,
                    request: volume.head.startRequests)
            }
    }

    func wantsNodeProcess(_ volume: Volume) -> Bool {
        volume.head.state == .started
            && daemons.contains { $0.scope == .node && isWanted($0, by: volume) }
    }

    /// The node-wide daemons, each shared by all volumes that need it.
    func nodeProcesses(_ volumes: some Sequence<Volume>) -> [DesiredProcess] {
        let shared = daemons.filter { $0.scope == .node }
        guard !shared.isEmpty else { return [] }
        let started = volumes.filter { $0.head.state == .started }.sorted { $0.name < $1.name }
        return shared.compactMap { daemon in
            let served = started.filter { isWanted(daemon, by: $0) }
            guard !served.isEmpty else { return nil }
            return DesiredProcess(
                role: .daemon(kind: daemon.kind, nil), program: .daemon(daemon, served),
                key: served.map { Self.key(daemon, $0) }.joined(separator: ", "), isUp: true,
                request: served.map(\.head.startRequests).reduce(0, +))
        }
    }

    private func parts(of volume: Volume) -> [any ManagedDaemon] {
        daemons.filter { $0.scope == .volume }.flatMap { $0.parts(of: volume, on: peer) }
    }

    private func isWanted(_ daemon: any ManagedDaemon, by volume: Volume) -> Bool {
        !volume.bricks(of: peer).isEmpty && daemon.isWanted(by: volume, on: peer)
            && (!daemon.isTask
                || daemon.task(of: volume)?.peers(of: volume.topology).contains(peer) == true)
    }

    /// The key changes with the topology, because a daemon keeps the topology that it started with.
    static func key(_ daemon: any ManagedDaemon, _ volume: Volume) -> String {
        let generation = volume.head.generation
        return "\(daemon.kind) \(volume.id)" + (generation == 1 ? "" : " \(generation)")
            + (daemon.task(of: volume).map { " \($0.id)" } ?? "")
            + (daemon.variant.isEmpty ? "" : " \(daemon.variant)")
    }
}

import Feature
import GlusterModel
import Logging

/// A process that this node has to have, running or stopped.
struct DesiredProcess: Sendable {
    enum Program: Sendable {
        case brick(Brick, Volume)
        /// With the volumes that it serves, by name.
        case daemon(any ManagedDaemon, [Volume])
    }

    var role: ProcessRole
    var program: Program
    /// Names what the process is for good: one with another key has to take its place. Processes
    /// are recognised by it after a restart of gd2-brickd, so keys stay as they are between
    /// versions.
    var key: String
    var isUp: Bool
    /// Raised to try at once what has been given up.
    var request = 0

    var brick: Brick? {
        if case .brick(let brick, _) = program { brick } else { nil }
    }

    /// What clients ask the port map for, and its volume.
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

    /// Whether changes of its volume wait for it.
    var isAwaited: Bool {
        if case .daemon(let daemon, _) = program { daemon.isAwaited } else { true }
    }

    /// Those that it serves.
    var volumes: [VolumeID] {
        switch program {
        case .brick(_, let volume): [volume.id]
        case .daemon(_, let volumes): volumes.map(\.id)
        }
    }

    /// What it ends after; nil: it runs for as long as it is wanted.
    var task: VolumeTask? {
        guard case .daemon(let daemon, let volumes) = program else { return nil }
        return volumes.first.flatMap(daemon.task)
    }

    /// By name, as an administrator knows them.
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

    /// The bricks of `volume` and the daemons that serve it alone.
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

    /// The daemons that serve all volumes of the node that want them.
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

    /// Another for each topology: a daemon keeps to the one that it began with.
    static func key(_ daemon: any ManagedDaemon, _ volume: Volume) -> String {
        let generation = volume.head.generation
        return "\(daemon.kind) \(volume.id)" + (generation == 1 ? "" : " \(generation)")
            + (daemon.task(of: volume).map { " \($0.id)" } ?? "")
            + (daemon.variant.isEmpty ? "" : " \(daemon.variant)")
    }
}

public import Formats
public import GlusterModel
public import VolumeOptions

/// Generates volfiles as a pure function of volume, options, role and audience (GlusterFS
/// glusterd-volgen.c is the model for graphs and their order).
public struct Volgen: Sendable {
    let table: OptionTable

    public init(table: OptionTable = .standard) { self.table = table }

    public func volfile(
        of volume: Volume, for role: VolfileRole, audience: Audience, context: VolgenContext
    ) throws(VolgenError) -> Volfile {
        let needed = clientOpVersion(of: volume)
        var graph = GraphBuilder(volume: volume, context: context, table: table)
        let release = GlusterRelease.closest(to: audience.opVersion)
        graph.release = release
        switch role {
        case .client:
            guard needed <= audience.opVersion else {
                let unmet = clientRequirements(of: volume).filter { $0.value > audience.opVersion }
                throw .opVersion(
                    needed: needed, known: audience.opVersion, volume: volume.name,
                    options: unmet.keys.sorted())
            }
            try graph.addClient(isTrusted: audience.isTrusted)
        case .brick(let index):
            graph.addBrick(try brick(index, of: volume), release: release)
        case .thinArbiter:
            guard let brick = volume.topology.thinArbiter?.brick else {
                throw .noThinArbiter(volume: volume.name)
            }
            graph.addThinArbiter(brick)
        case .rebalance: try graph.addRebalance()
        case .gfproxyd: try graph.addGfproxyServer()
        case .gfproxyClient: graph.addGfproxyClient(isTrusted: audience.isTrusted)
        case .snapd: graph.addSnapd()
        case .quotaCrawl(let index): try graph.addQuotaCrawl(of: brick(index, of: volume))
        }
        return Volfile(xlators: graph.xlators)
    }

    /// An empty graph, which a daemon fills.
    public func graph(
        of volume: Volume, context: VolgenContext, release: GlusterRelease = .v10
    ) -> GraphBuilder {
        var graph = GraphBuilder(volume: volume, context: context, table: table)
        graph.release = release
        return graph
    }

    private func brick(_ index: Int, of volume: Volume) throws(VolgenError) -> Brick {
        guard let brick = volume.topology.bricks.first(where: { $0.index == index }) else {
            throw .noSuchBrick(index: index, volume: volume.name)
        }
        return brick
    }

    /// The lowest op-version that a brick needs to enforce all of the volume's options.
    public func brickOpVersion(of volume: Volume) -> Int {
        volume.options.keys.compactMap(table.entry).filter { !$0.isClientSide }.map(\.opVersion)
            .max() ?? 1
    }

    /// The lowest op-version of a client that understands the volume's set options.
    public func clientOpVersion(of volume: Volume) -> Int {
        clientRequirements(of: volume).values.max() ?? 1
    }

    /// The op-version that each option, or the volume's type, requires of a client.
    private func clientRequirements(of volume: Volume) -> [String: Int] {
        var needed: [String: Int] = [:]
        if case .disperse = volume.topology.layout { needed["disperse"] = 30_600 }
        for (key, value) in volume.options where !Self.tuning.contains(key) {
            guard let entry = table.entry(key), entry.isClientSide else { continue }
            if entry.kind.value == .bool, entry.kind.canonical(value) == "off" { continue }
            needed[key] = entry.opVersion
        }
        return needed
    }

    /// Options that gd2 sets itself and that an older client can safely ignore, although glusterd
    /// would refuse that client. They affect only its own timeouts, or only self-heal daemons.
    private static let tuning: Set<String> = [
        "client.tcp-user-timeout", "client.keepalive-time", "client.keepalive-interval",
        "client.keepalive-count", "cluster.shd-max-threads", "disperse.shd-max-threads",
    ]
}

extension SubvolumeLayout {
    /// Whether a self-heal daemon has something to do.
    public var isHealed: Bool {
        switch self {
        case .distribute: false
        case .replicate, .disperse: true
        }
    }
}

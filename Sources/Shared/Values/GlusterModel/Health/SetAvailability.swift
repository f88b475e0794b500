/// Decides whether one set can serve its files. Without quorum, AFR fails reads as well as writes
/// (GlusterFS afr-read-txn.c, `afr_read_txn`).
struct SetAvailability {
    private let volume: Volume
    private let bricks: ArraySlice<Brick>
    private let states: [BrickID: VolumeHealth.BrickState]
    private let quorum: WriteQuorum?
    private let raisedQuorum: Int?

    init(_ volume: Volume, _ bricks: ArraySlice<Brick>, states: [BrickID: VolumeHealth.BrickState])
    {
        self.volume = volume
        self.bricks = bricks
        self.states = states
        quorum = WriteQuorum(of: volume)
        raisedQuorum = volume.raisedQuorum(of: bricks)
    }

    func isAvailable(without failed: some Collection<PeerID>) -> Bool {
        let isOnline = { (brick: Brick) in states[brick.id] != .down && !failed.contains(brick.peer)
        }
        let online = bricks.filter(isOnline)
        let copies = online.count { states[$0.id] == .current && !$0.isArbiter }
        guard let quorum else { return online.count == bricks.count }
        if case .disperse = volume.topology.layout { return copies >= quorum.bricks }
        guard copies > 0 else { return false }
        if let arbiter = volume.topology.thinArbiter {
            return copies == bricks.count || arbiter.brick.map(isOnline) ?? true
        }
        if let raisedQuorum { return online.count >= raisedQuorum }
        // Half of the bricks are a quorum only if they include the first (`afr_has_quorum`).
        if quorum.kind == .auto, online.count * 2 == bricks.count {
            return online.first == bricks.first
        }
        return online.count >= quorum.bricks
    }

    /// Tries the worst order of failures for each rule of ``isAvailable(without:)``.
    var toleratedFailures: Int {
        let online = bricks.filter { states[$0.id] != .down }
        let copies = online.filter { states[$0.id] == .current && !$0.isArbiter }
        let (byBricks, byCopies) = (Self.nodesByCount(online), Self.nodesByCount(copies))
        let special = [bricks.first, volume.topology.thinArbiter?.brick].compactMap { $0?.peer }
        let orders =
            [byBricks, byCopies] + special.map { peer in [peer] + byBricks.filter { $0 != peer } }
        return orders.compactMap { order in
            order.indices.first { !isAvailable(without: order[...$0]) }
        }.min() ?? 0
    }

    /// Returns the nodes of `bricks`, starting with the node that has the most of them.
    private static func nodesByCount(_ bricks: [Brick]) -> [PeerID] {
        Dictionary(grouping: bricks, by: \.peer).sorted { $0.value.count > $1.value.count }
            .map(\.key)
    }
}

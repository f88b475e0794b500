import FeatureModel
import GD2Error
import GlusterModel
import VolumeData

/// The bricks on failed nodes and devices, those with the least redundancy first, and where each
/// can be rebuilt. The plan only predicts: `replace-brick` checks the copies and picks the device.
struct RebuildPlan: Sendable {
    struct Item: Sendable {
        var volume: Volume
        var brick: Brick
        var failure: FailedPart
        /// The volume's nodes that are down. A change to the volume must fence all of them.
        var fence: [PeerID]
        /// `NODE:DEVICE`.
        var target: String?
        /// The brick to create on `target`.
        var planned: Brick?
        var blocker: RebuildBlocker?

        /// The bricks of the set. Empty for a thin arbiter.
        var members: ArraySlice<Brick> { volume.members(ofSetWith: brick) }
    }

    private(set) var items: [Item] = []
    private let survey: FailureSurvey
    /// Includes the bricks that this plan has placed.
    private var inventory: DeviceInventory

    /// `devices` is the survey's inventory with the usage and the trash filled in.
    init(_ survey: FailureSurvey, devices: DeviceInventory? = nil) {
        self.survey = survey
        inventory = devices ?? survey.inventory
        for (key, entry) in survey.inventory.entries {
            let isDown = survey.downNodes.contains(entry.device.peer)
            guard let problem = isDown ? "node is down" : survey.failedDevices[key] else {
                continue
            }
            inventory.entries[key]?.usage = DeviceUsage(problem: problem)
        }
        for var item in Self.ordered(survey) {
            item.blocker = dataBlocker(item)
            if item.blocker == nil { place(&item) }
            items.append(item)
        }
    }

    /// The cluster-wide condition that blocks all rebuilds, if any.
    var blocker: RebuildBlocker? {
        if survey.peers.values.contains(where: { $0.rolloutPhase != nil }) { return .rollout }
        let inMaintenance = survey.peers.values.filter(\.isInMaintenance).map(\.name)
        return inMaintenance.min().map(RebuildBlocker.maintenance) ?? excessFailures
    }

    /// Many failures at once usually have one temporary cause, such as a switch or a controller.
    /// Rebuilding would then load and fill the remaining devices for nothing.
    var excessFailures: RebuildBlocker? {
        let parts = survey.failures.keys
        let nodes = parts.count { if case .node = $0 { true } else { false } }
        let ordered = items.map(part)
        if nodes > max(1, survey.peers.count / 4),
            let first = ordered.first(where: { $0.device == nil })
        {
            return .tooManyNodes(nodes, of: survey.peers.count, first: first)
        }
        let (devices, total) = (parts.count - nodes, survey.inventory.entries.count)
        guard devices > max(2, total / 4), let first = ordered.first(where: { $0.device != nil })
        else { return nil }
        return .tooManyDevices(devices, of: total, first: first)
    }

    private func part(of item: Item) -> RebuildBlocker.Part {
        let peer = item.brick.peer
        return RebuildBlocker.Part(
            node: survey.name(of: peer),
            device: item.failure == .node(peer) ? nil : item.brick.space?.device)
    }

    /// Sorts by the node failures that the volume tolerates, then by the set's spare copies.
    private static func ordered(_ survey: FailureSurvey) -> [Item] {
        var ranked: [(rank: (Int, Int, VolumeName, Int), item: Item)] = []
        for volume in survey.damagedVolumes {
            let bricks = volume.topology.allBricks
            let tolerated = VolumeHealth(of: volume, state: survey.state).toleratedFailures
            let fence = survey.downNodes.intersection(bricks.map(\.peer)).sorted()
            for brick in bricks {
                guard let failure = survey.failure(of: brick) else { continue }
                let item = Item(volume: volume, brick: brick, failure: failure, fence: fence)
                ranked.append(
                    ((tolerated, spareCopies(item, survey), volume.name, brick.index), item))
            }
        }
        return ranked.sorted { $0.rank < $1.rank }.map(\.item)
    }

    /// The number of complete bricks in the rest of the set, beyond those that a rebuild needs.
    private static func spareCopies(_ item: Item, _ survey: FailureSurvey) -> Int {
        let complete = item.members.count {
            $0 != item.brick && !$0.isArbiter && survey.state(of: $0) == .current
        }
        return complete - Int(item.volume.topology.layout.sizeFactor)
    }

    /// Returns a reason that does not depend on the free space.
    private func dataBlocker(_ item: Item) -> RebuildBlocker? {
        let (volume, name) = (item.volume, item.volume.name)
        if volume.topology.layout == .distribute { return .noRedundancy(name) }
        if volume.head.state != .started { return .notStarted(name) }
        if !item.members.isEmpty, Self.spareCopies(item, survey) < 0 { return .noCopy(name) }
        return item.brick.space == nil ? .notOnDevice(name, part(of: item)) : nil
    }

    /// Only a brick that will be rebuilt takes space from later bricks.
    private mutating func place(_ item: inout Item) {
        let (found, failure) = replacement(for: item)
        guard let new = found else {
            item.blocker = .noSpace(failure, part(of: item))
            return
        }
        item.blocker = replicaBlocker(item) ?? fenceBlocker(item)
        if item.blocker == nil, !SelfHealDaemon.isOn(item.volume) {
            item.blocker = .healDisabled(item.volume.name)
        }
        guard item.blocker == nil else { return }
        item.planned = new
        item.target = new.deviceKey.flatMap { inventory.entries[$0]?.name }
        inventory.replace(item.brick, by: new, in: item.volume.name)
    }

    /// A separate function, so that the placer is released before a write can copy the inventory.
    private func replacement(for item: Item) -> (brick: Brick?, failure: String) {
        var placer = DevicePlacer(inventory)
        if let space = item.brick.space { placer.filter.follow(space) }
        let volume = inventory.volumes[item.volume.name] ?? item.volume
        if let new = placer.replacement(for: item.brick, in: volume) { return (new, "") }
        return (nil, placer.failure("no suitable device for volume \(volume.name)").message)
    }

    /// Predicts the copy check (docs/internals/replicas.md). It also rules out a replacement while
    /// another replica is offline: the new brick could not finish healing, and would block the
    /// replacement of that replica.
    private func replicaBlocker(_ item: Item) -> RebuildBlocker? {
        guard case .replicate = item.volume.topology.layout else { return nil }
        let volume = item.volume.name
        for other in item.members where other != item.brick {
            let name = "\(survey.name(of: other.peer)):\(other.path)"
            switch survey.state(of: other) {
            case .current: continue
            case .down: return .otherBrick(name, isOffline: true, volume)
            case .healing: return .otherBrick(name, isOffline: false, volume)
            }
        }
        let quorum = WriteQuorum(of: item.volume)?.bricks ?? 1
        return quorum < 2 && survey.state(of: item.brick) == .down
            ? .unconfirmedWrites(volume, part(of: item)) : nil
    }

    /// Nodes that were fenced together can confirm the old topology to each other
    /// (docs/internals/store.md), so that decision is left to the administrator.
    private func fenceBlocker(_ item: Item) -> RebuildBlocker? {
        if item.fence.count > 1 { return .severalFences(item.fence.map(survey.name).sorted()) }
        guard let node = item.fence.first, let evidence = survey.possiblyRunning[node] else {
            return nil
        }
        return .mayBeRunning(survey.name(of: node), evidence)
    }
}

extension Volume {
    func members(ofSetWith brick: Brick) -> ArraySlice<Brick> {
        topology.subvolumes.first { $0.contains(brick) } ?? []
    }
}

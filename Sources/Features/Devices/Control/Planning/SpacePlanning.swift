import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Turns a request for capacity into bricks. It plans from the data in the store, and queries only
/// the chosen nodes. If one of their devices is unusable, it plans again.
struct SpacePlanning: Sendable {
    let core: any VolumeCore

    /// Limited because each round can wait for unreachable nodes.
    static let roundsMax = 6
    /// The additional rounds that may search for devices that can keep their trash.
    private static let trashRoundsMax = 4

    /// Returns the volume's resulting topology.
    typealias Attempt = (inout DevicePlacer) throws(GD2Error) -> Topology

    func plan(_ spec: SpaceRequest) async throws(GD2Error) -> SpacePlan {
        switch spec {
        case .create(let request): try await create(request)
        case .grow(let volume, let request): try await grow(volume, request)
        case .replace(let old, let volume, let request):
            try await replace(old, volume, request) { bricks, new in
                bricks.map { $0 == old ? new : $0 }
            }
        case .succeed(let old, let volume, let request): try await succeed(old, volume, request)
        }
    }

    private func create(_ request: VolCreateReq) async throws(GD2Error) -> SpacePlan {
        let name: VolumeName
        do { name = try VolumeName(validating: request.name) } catch {
            throw GD2Error(.invalid, "\(error)")
        }
        let spec = try SizeRequest(request)
        var filter = DeviceFilter()
        filter.follow(spec.model)
        if let kind = request.provisioner, !kind.isEmpty {
            filter.kind = try .named(kind, "provisioner")
        }
        try await filter.limit(
            peers: request.limitPeers, zones: request.limitZones,
            without: (request.excludePeers, request.excludeZones), core)
        let placer = try await placer(filter, force: request.force)
        try await CapacityLimits(core).check(name, gets: spec.bytes, placer.inventory)
        let empty = Topology(layout: spec.layout, bricks: [])
        return try await verified(placer, from: empty) { placer throws(GD2Error) in
            try placer.add(spec, to: empty, of: name, from: 0)
        }
    }

    private func grow(_ volume: Volume, _ request: VolExpandReq) async throws(GD2Error) -> SpacePlan
    {
        let old = volume.topology
        let spaces = old.bricks.compactMap(volume.plannedSpace)
        guard let first = spaces.first, spaces.count == old.bricks.count else {
            throw GD2Error(
                .invalid,
                "cannot add space to volume \(volume.name) automatically: "
                    + "the volume has bricks that gd2 did not create; "
                    + "add bricks manually with glustercli volume add-brick"
            )
        }
        let bytes = request.size ?? 0
        guard bytes <= SizeRequest.sizeMax - min(SizeRequest.sizeMax, old.capacity ?? 0),
            (0...SizeRequest.setsMax).contains(request.distribute ?? 0)
        else {
            throw GD2Error(
                .invalid,
                "the volume's total size must be at most \(ByteSize.text(SizeRequest.sizeMax)), "
                    + "and --distribute must be between 1 and \(SizeRequest.setsMax)"
            )
        }
        var filter = DeviceFilter()
        filter.follow(first)
        let placer = try await placer(filter, force: request.force)
        try await CapacityLimits(core).check(volume.name, gets: bytes, placer.inventory)
        let more = (request.distribute ?? 0) - old.subvolumes.count
        guard more > 0 else {
            return try await verified(placer, from: old) { placer throws(GD2Error) in
                try placer.enlarge(volume, by: bytes)
            }
        }
        var spec = try SizeRequest(old.layout, bytes: bytes, sets: more, brickMax: nil)
        spec.model = first
        spec.arbiterShare = Double(spaces[old.layout.bricksCount - 1].bytes) / Double(first.bytes)
        return try await verified(placer, from: old) { placer throws(GD2Error) in
            try placer.add(spec, to: old, of: volume.name, from: volume.nextIndex)
        }
    }

    private func succeed(_ old: Brick, _ volume: Volume, _ request: ReplaceBrickReq)
        async throws(GD2Error) -> SpacePlan
    {
        // Several nodes work on the same move.
        guard volume.successor(of: old) == nil else {
            throw GD2Error(.conflict, "brick \(core.name(of: old)) is already being moved")
        }
        return try await replace(old, volume, request) { bricks, new in
            var new = new
            (new.id, new.index) = (old.successorID, volume.nextIndex)
            return bricks + [new]
        }
    }

    /// `adding` returns the volume's bricks including the new brick.
    private func replace(
        _ old: Brick, _ volume: Volume, _ request: ReplaceBrickReq,
        adding: ([Brick], Brick) -> [Brick]
    ) async throws(GD2Error) -> SpacePlan {
        var filter = DeviceFilter()
        if let space = volume.modelSpace(for: old) { filter.follow(space) }
        filter.device = request.newDevice
        try await filter.limit(
            peers: request.newPeer.map { [$0] } ?? request.limitPeers, zones: request.limitZones,
            without: (request.excludePeers, request.excludeZones), core)
        var placer = try await self.placer(filter, force: false)
        if filter.peers == [old.peer], filter.device == old.space?.device {
            placer.keepDevice(of: old)
        }
        return try await verified(placer, from: volume.topology) { placer throws(GD2Error) in
            guard let new = placer.replace(old, in: volume) else {
                throw placer.failure(
                    "cannot find a device for the brick that would replace \(core.name(of: old))")
            }
            var topology = volume.topology
            topology.bricks = adding(topology.bricks, new)
            return topology
        }
    }

    private func placer(_ filter: DeviceFilter, force: Bool?) async throws(GD2Error) -> DevicePlacer
    {
        var placer = DevicePlacer(try await DeviceInventory(core))
        (placer.filter, placer.allowsOneZone) = (filter, force == true)
        return placer
    }

    private func verified(_ start: DevicePlacer, from old: Topology, _ attempt: Attempt)
        async throws(GD2Error) -> SpacePlan
    {
        var start = start
        let known = Set(old.bricks)
        for round in 0..<(Self.roundsMax + Self.trashRoundsMax) {
            let hasTrash = start.inventory.hasTrash
            guard hasTrash || round < Self.roundsMax else { break }
            start.sparesTrash = hasTrash
            start.avoidsUnknown = round > Self.trashRoundsMax
            var placer = start
            let topology = try Self.place(&placer, attempt)
            let changed = topology.bricks.filter { !known.contains($0) }
            let chosen = changed.compactMap { $0.deviceKey.flatMap { start.inventory.entries[$0] } }
            let unasked = Set(chosen.filter { $0.usage == nil }.map(\.device.peer))
            if unasked.isEmpty {
                let isPlaced = topology.withoutSpaces != old.withoutSpaces
                var plan = SpacePlan(
                    topology, input: SpaceInput.encode(chosen.map(\.device)),
                    notes: isPlaced ? placer.reasons(without: changed).map { "skipped " + $0 } : [])
                let forecast = TrashForecast(changed, from: old.bricks, start.inventory, core)
                plan.losses = forecast.losses
                for name in forecast.crowded {
                    plan.notes.append(
                        "bricks in the trash on \(name) may be deleted early as the volume fills")
                }
                return plan
            }
            await start.inventory.survey(unasked, core)
        }
        throw GD2Error(
            .unavailable,
            "cannot allocate bricks: too many devices are unusable or unreachable; "
                + "see glustercli device list"
        )
    }

    /// Sparing the trash changes how bricks are packed, which must not make a request fail.
    private static func place(_ placer: inout DevicePlacer, _ attempt: Attempt) throws(GD2Error)
        -> Topology
    {
        var trial = placer
        if trial.sparesTrash, let topology = try? attempt(&trial) {
            placer = trial
            return topology
        }
        placer.sparesTrash = false
        return try attempt(&placer)
    }
}

extension DevicePlacer {
    /// Returns `old` with the new sets for `spec`. The new brick indices begin at `start`.
    mutating func add(_ spec: SizeRequest, to old: Topology, of name: VolumeName, from start: Int)
        throws(GD2Error) -> Topology
    {
        var failure: GD2Error?
        for count in spec.setCounts {
            var (trial, topology) = (self, old)
            let numbersPerSet = old.layout.bricksCount + (old.thinArbiter == nil ? 0 : 1)
            for number in 0..<count {
                guard
                    var set = trial.place(
                        spec.spaces(sets: count), of: name, old.layout, beside: topology.bricks)
                else { break }
                for place in set.indices {
                    set[place].index = start + number * numbersPerSet + place
                    set[place].isArbiter = old.layout.hasArbiter && place == set.count - 1
                }
                topology.bricks += set
            }
            if topology.bricks.count == old.bricks.count + count * old.layout.bricksCount {
                self = trial
                return topology
            }
            failure =
                failure
                ?? trial.failure(
                    "cannot allocate \(ByteSize.text(spec.bytes)) for volume \(name)")
        }
        throw failure ?? self.failure("cannot allocate space for volume \(name)")
    }

    /// Returns the topology with each brick enlarged by its share of `bytes`.
    mutating func enlarge(_ volume: Volume, by bytes: UInt64) throws(GD2Error) -> Topology {
        var topology = volume.topology
        let sets = topology.subvolumes
        let more =
            bytes.dividedRoundingUp(by: (UInt64(sets.count) * topology.layout.sizeFactor) << 20)
            << 20
        for (place, old) in topology.bricks.enumerated() {
            guard let space = old.space,
                let data = sets[place / topology.layout.bricksCount].first.flatMap(
                    volume.modelSpace)
            else { continue }
            // An arbiter keeps its share.
            let share = old.isArbiter ? min(1, Double(space.bytes) / Double(data.bytes)) : 1
            var new = old
            new.space?.bytes += UInt64(Double(more) * share).roundedUpToMiB
            let entry = old.deviceKey.flatMap { inventory.entries[$0] }
            let needed = (new.space?.promised ?? 0) - space.promised
            if let why = entry.map({ $0.allocationBlocker(for: needed) })
                ?? "the device was removed"
            {
                throw GD2Error(
                    .conflict,
                    "cannot grow volume \(volume.name) on device "
                        + "\(entry?.name ?? space.device): \(why); "
                        + "use --distribute \(sets.count + 1) to add new bricks "
                        + "on other devices")
            }
            inventory.replace(old, by: new, in: volume.name)
            topology.bricks[place] = new
        }
        return topology
    }
}

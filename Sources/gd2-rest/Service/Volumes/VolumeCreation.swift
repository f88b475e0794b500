import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeOptions

/// From a request to a volume that can be made.
extension VolumeChanges {
    /// The new volume, when it is made or, where `asked` says so, when its job has begun.
    func create(_ request: VolCreateReq, _ asked: ChangeRequest) async throws -> Volume {
        try await withinLimits(of: request.size ?? 0 > 0 ? request.name : nil, asked) { asked in
            try await make(request, asked)
        }
    }

    private func make(_ request: VolCreateReq, _ asked: ChangeRequest) async throws -> Volume {
        let state = try await fresh()
        let (volume, spaces) = try await wanted(request, state)
        try await checkReachable(
            Set(volume.topology.allBricks.map(\.peer)), state,
            "volume \(volume.name) was not created")
        try await create(
            volume, .prepareBricks, try Self.flags(request.flags, force: request.force), asked,
            state, spaces?.input)
        return volume
    }

    /// A volume that has its bricks already. `step` takes them over.
    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, _ asked: ChangeRequest
    ) async throws {
        let state = try await fresh()
        try Self.checkFree(volume.name, state)
        guard state.volumes[volume.id] == nil else {
            throw GD2Error(.conflict, "volume \(volume.name) already exists")
        }
        try Self.checkLengths(of: volume.topology.allBricks, named: volume.name, state)
        try Self.checkOtherVolumes(volume.topology, state)
        try await checkGates(volume)
        try await checkReachable(
            Set(volume.topology.allBricks.map(\.peer)), state,
            "volume \(volume.name) was not made")
        var volume = volume
        volume.head.digest = try TopologyDigest.hex(of: volume.topology)
        try await admitting(volume, as: volume.name, asked) { asked in
            try await create(volume, step, BrickFlags(), asked, state, input)
        }
    }

    /// `spaces`: where gd2 has chosen the places of its bricks.
    func wanted(_ request: VolCreateReq, _ state: ClusterState) async throws -> (
        volume: Volume, spaces: SpacePlan?
    ) {
        let request = await request.named(by: local.names, state)
        let spaces = try await spaces(for: request, state)
        var volume = try creatable(request, state, planned: spaces?.topology)
        try await checkGates(volume)
        // The request may choose one itself.
        let family = CreateOptions.addressFamily
        let isAsked = (request.options ?? [:]).keys.contains {
            (try? options.current.key(for: $0)) == family
        }
        let hosts = Set(volume.topology.bricks.map(\.peer)).compactMap {
            state.peers[$0]?.addresses.first
        }
        if !isAsked, await !local.names.withoutIPv4(hosts).isEmpty {
            volume.options[family] = "inet6"
        }
        return (volume, spaces)
    }

    private func spaces(for request: VolCreateReq, _ state: ClusterState) async throws -> SpacePlan?
    {
        // GD2's client always sends a size.
        guard request.size ?? 0 > 0 else { return nil }
        guard (request.subvols ?? []).isEmpty else {
            throw GD2Error(.invalid, "give a size or bricks, not both")
        }
        // A repeated request must not be told that there is no room.
        if let name = try? VolumeName(validating: request.name) { try Self.checkFree(name, state) }
        var plan = try await planSpaces(.create(request))
        switch try thinArbiter(of: request, state) {
        case nil: break
        case .peer:
            throw GD2Error(
                .invalid, "the thin arbiter of a volume by size must be outside of the cluster")
        case .elsewhere(let host, let path):
            guard plan.topology.layout == .replicate(copies: 2, arbiter: false) else {
                throw GD2Error(.invalid, "\(PlacementError.badThinArbiter)")
            }
            // As with glusterd, each set leaves a number for the thin arbiter.
            for place in plan.topology.bricks.indices {
                plan.topology.bricks[place].index += place / 2
            }
            plan.topology.thinArbiter = .elsewhere(host: host, path: path)
        }
        return plan
    }

    /// What older programs somewhere in the cluster would misread is not written yet.
    func checkGates(_ volume: Volume) async throws {
        if volume.topology.thinArbiter != nil { try await gates.require(.thinArbiter) }
        let entries = volume.options.keys.compactMap(options.current.entry)
        if entries.contains(where: { $0.opVersion > GlusterRelease.v10.opVersion }) {
            try await gates.require(.gluster11Options)
        }
    }

    /// Nothing is begun with a node that is known not to answer: it could neither make its bricks
    /// nor undo them, and the name would stay locked until it is back.
    func checkReachable(
        _ peers: Set<PeerID>, _ state: ClusterState, _ what: String
    ) async throws {
        guard peers != [state.identity?.peer],
            let probed = await local.peers(certainOf: peers)
        else { return }
        let silent = peers.compactMap { peer -> String? in
            // One that was never asked may answer.
            guard let seen = probed[peer], !seen.isReachable, seen.heardAgo != nil else {
                return nil
            }
            return "\(state.peers[peer]?.name ?? "\(peer)") (\(seen.message))"
        }
        guard silent.isEmpty else {
            throw GD2Error(
                .unavailable,
                "\(what): \(silent.sorted().joined(separator: ", ")) "
                    + "does not answer: start it (glustercli peer status), or use other peers")
        }
    }

    /// The volume that `request` asks for; its directories are checked later, by their nodes.
    func creatable(_ request: VolCreateReq, _ state: ClusterState, planned: Topology? = nil) throws
        -> Volume
    {
        let name = try Self.checking { () throws(VolumeNameError) in
            try VolumeName(validating: request.name)
        }
        if let transport = request.transport, !transport.isEmpty, transport != "tcp" {
            throw GD2Error(.invalid, "transport \(transport) is not supported: use tcp")
        }
        try Self.checkFree(name, state)
        let topology = try planned ?? topology(for: request, state)
        try Self.checkLengths(of: topology.allBricks, named: name, state)
        if let witness = topology.allBricks.compactMap({ state.peers[$0.peer] })
            .first(where: \.isWitness)
        {
            throw GD2Error(
                .invalid,
                "volume \(name) was not created: \(witness.name) is a witness and can't have "
                    + "bricks: use other peers (glustercli peer list)")
        }
        try UserMetadata.check(request.metadata ?? [:])
        var generator = SystemRandomNumberGenerator()
        let id = VolumeID(using: &generator)
        var head = VolumeHead(
            id: id, name: name, state: .created, generation: 1,
            bricksCount: topology.bricks.count, digest: try TopologyDigest.hex(of: topology))
        head.metadata = request.metadata ?? [:]
        var volume = Volume(
            head: head, topology: topology, options: CreateOptions.options(for: topology.layout))
        var wished = request.options ?? [:]
        if let place = Self.thinArbiterOption(in: request) { wished[place.key] = nil }
        try options.owned.refuse(wished.keys.sorted(), of: "\(name)", options.current)
        let values = try Self.checking { () throws(OptionError) in
            try options.current.validate(wished, of: volume)
        }
        try options.current.checkOpVersion(of: values.keys, state)
        volume.options.merge(values) { $1 }
        volume.noteSpellings(options.current.typed(wished))
        try state.networks.check(volume)
        return volume
    }

    func create(
        _ volume: Volume, _ step: StepName, _ flags: BrickFlags, _ asked: ChangeRequest,
        _ state: ClusterState, _ input: JSONValue? = nil
    ) async throws {
        let steps = Self.steps(step, volume.topology.allBricks, volume, flags, input)
        try await create(volume, steps, asked, state)
    }

    func create(_ volume: Volume, _ steps: [Step], _ asked: ChangeRequest, _ state: ClusterState)
        async throws
    {
        let stay = try PeerGuard.conditions(for: Set(steps.map(\.peer)), mirror.view)
        let change = try await locking(volume, "create-volume", asked)
        var record = change.record(.createVolume, steps)
        if volume.head.generation != 1 { record.generation = volume.head.generation }
        let names = volume.allNames.map(change.keys.volumeName)
        let keys = change.keys
        let path = "/v1/volumes/\(volume.name)"
        var job = change.job
        job.result = path
        let commit = TransactionRunner.Commit(
            begin: try asked.keeping(
                keys, job: asked.job,
                answer: StoredAnswer(
                    status: 201, headers: ["Location": path],
                    json: VolumeShapes(state: state).info(volume))),
            preparation: try Self.generation(of: volume, keys),
            conditions: (names + [keys.volumeHead(volume.id)]).map {
                .createRevision(key: $0, equals: 0)
            } + stay,
            operations: names.map { .put(key: $0, value: Array(volume.id.description.utf8)) } + [
                .put(
                    key: keys.volumeOptions(volume.id),
                    value: try RecordCoding.encode(StoredOptions(of: volume))),
                .put(
                    key: keys.volumeHead(volume.id), value: try RecordCoding.encode(volume.head)),
            ],
            release: asked.releasing(keys))
        try await perform(record, job, change.lock, commit, asked)
    }

    /// In as many writes as it takes; no head names it yet, so readers ignore it.
    static func generation(
        of volume: Volume, _ keys: StoreKeys
    ) throws -> [StoreAPI.Operation] {
        let generation = volume.head.generation
        var operations: [StoreAPI.Operation] = [
            .put(
                key: keys.generationLayout(volume.id, generation),
                value: try RecordCoding.encode(StoredLayout(volume.topology)))
        ]
        let bricks = volume.topology.bricks
        let size = StoreAPI.Limits.bricksPerRecord
        for (chunk, start) in stride(from: 0, to: bricks.count, by: size).enumerated() {
            let part = Array(bricks[start..<min(start + size, bricks.count)])
            operations.append(
                .put(
                    key: keys.generationBricks(volume.id, generation, chunk: chunk),
                    value: try RecordCoding.encode(StoredBricks(part))))
        }
        return operations
    }

    private func topology(for request: VolCreateReq, _ state: ClusterState) throws -> Topology {
        let subvolumes = try (request.subvols ?? []).map { subvolume in
            var wish = VolumeWish.Subvolume(
                type: subvolume.type,
                bricks: try subvolume.bricks.map { try Self.brick($0, state) })
            wish.copies = subvolume.replica.flatMap { $0 > 0 ? $0 : nil }
            wish.arbiters = subvolume.arbiter
            wish.disperse = subvolume.disperseCount
            wish.disperseData = subvolume.disperseData
            wish.redundancy = subvolume.disperseRedundancy
            return wish
        }
        var wish = VolumeWish(subvolumes: subvolumes, force: request.force ?? false)
        wish.thinArbiter = try thinArbiter(of: request, state)
        let topology = try Self.checking { () throws(PlacementError) in
            var generator = SystemRandomNumberGenerator()
            return try Placement.topology(for: wish, using: &generator)
        }
        try Self.checkOtherVolumes(topology, state)
        return topology
    }

    /// GD2's client gives it among the options.
    private static func thinArbiterOption(
        in request: VolCreateReq
    ) -> (key: String, value: String)? {
        request.options?.first { $0.key.hasSuffix("replicate.thin-arbiter") }
            .map { (key: $0.key, value: $0.value) }
    }

    /// `HOST:/PATH`; a host that is no peer has its own process, which is not this cluster's.
    private func thinArbiter(
        of request: VolCreateReq, _ state: ClusterState
    ) throws -> VolumeWish.ThinArbiter? {
        guard let text = request.thinArbiter ?? Self.thinArbiterOption(in: request)?.value
        else { return nil }
        guard let separator = text.firstRange(of: ":/"), !text.hasPrefix(":") else {
            throw GD2Error(.invalid, "invalid thin arbiter \"\(text)\": use HOST:/PATH")
        }
        let host = String(text[..<separator.lowerBound])
        let path = try Self.checking { () throws(BrickPathError) in
            try BrickPath(validating: "/" + text[separator.upperBound...])
        }
        if let peer = state.peer(named: host) {
            return .peer(VolumeWish.BrickWish(peer: peer.id, path: path))
        }
        // An IPv6 address stands in brackets here, and without them in volfiles.
        let isBracketed = host.hasPrefix("[") && host.hasSuffix("]")
        return .elsewhere(
            host: isBracketed ? String(host.dropFirst().dropLast()) : host, path: path)
    }

    static func brick(
        _ request: BrickReq, _ state: ClusterState
    ) throws -> VolumeWish.BrickWish {
        guard let peer = state.peer(named: request.peerid) else {
            let known = state.peers.values.map(\.name).sorted().joined(separator: ", ")
            throw GD2Error(
                .invalid, "\(request.peerid) is not a peer; peers: \(known)")
        }
        let path = try checking { () throws(BrickPathError) in
            try BrickPath(validating: request.path)
        }
        return VolumeWish.BrickWish(peer: peer.id, path: path)
    }

    /// A brick's volfile id, VOLUME.HOST.PATH, and its log are file names of GlusterFS
    /// (glusterd-volume-ops.c asks for the same).
    static func checkLengths(
        of bricks: [Brick], named name: VolumeName, _ state: ClusterState
    ) throws {
        for brick in bricks {
            let host = state.peers[brick.peer]?.addresses.first ?? ""
            let length = "\(name).\(host).\(brick.path.dashed).vol".utf8.count
            guard length > fileNameBytes else { continue }
            throw GD2Error(
                .invalid,
                "brick path \(brick.path) is \(length - fileNameBytes) bytes too long for volume "
                    + "\(name): GlusterFS makes file names of it; use a shorter path")
        }
    }

    private static let fileNameBytes = 255

    /// Of other volumes than `own`.
    static func checkOtherVolumes(
        _ topology: Topology, _ state: ClusterState, but own: VolumeID? = nil
    ) throws {
        let suspects = topology.allBricks.filter {
            state.mayOverlapBrick($0.path.description, on: $0.peer)
        }
        guard !suspects.isEmpty else { return }
        for volume in state.volumes.values where volume.id != own {
            for brick in suspects {
                let used = volume.topology.allBricks.first { other in
                    other.peer == brick.peer
                        && (other.path.contains(brick.path) || brick.path.contains(other.path))
                }
                guard let used else { continue }
                throw GD2Error(
                    .conflict,
                    "brick \(brick.path) overlaps with brick \(used.path) of volume "
                        + "\(volume.name)")
            }
        }
    }

    static func flags(_ flags: [String: Bool]?, force: Bool?) throws -> BrickFlags {
        let given = flags ?? [:]
        let known = ["reuse-bricks", "allow-root-dir", "allow-mount-as-brick", "create-brick-dir"]
        if let unknown = given.keys.first(where: { !known.contains($0) }) {
            throw GD2Error(
                .invalid, "unknown flag \(unknown); valid flags: \(known.joined(separator: ", "))")
        }
        return BrickFlags(
            reuseBricks: given["reuse-bricks"] ?? false,
            allowRootDirectory: given["allow-root-dir"] ?? false,
            allowMountAsBrick: given["allow-mount-as-brick"] ?? false,
            createBrickDirectory: given["create-brick-dir"] ?? false,
            force: force ?? false)
    }
}

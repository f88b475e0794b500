import Feature
import FeatureControl
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeOptions

/// Validates create requests and creates volumes.
struct VolumeCreation: Sendable {
    let core: FeatureCore
    private var cluster: ClusterAccess { core.cluster }
    private var options: InstalledOptionTable { core.options.tables }

    /// Returns the new volume once it is created or, for an asynchronous request, once its job has
    /// started.
    func create(_ request: VolCreateReq, _ changeRequest: ChangeRequest) async throws -> Volume {
        try await core.spaces.withinLimits(
            of: request.size ?? 0 > 0 ? request.name : nil, changeRequest
        ) {
            changeRequest in
            try await make(request, changeRequest)
        }
    }

    private func make(_ request: VolCreateReq, _ changeRequest: ChangeRequest) async throws
        -> Volume
    {
        let state = try await cluster.fresh()
        let (requested, spaces) = try await wanted(request, state)
        var volume = requested
        try await cluster.checkReachable(
            Set(volume.topology.allBricks.map(\.peer)), state,
            "cannot create volume \(volume.name)")
        let flags = try BrickFlags(requested: request.flags, force: request.force)
        if try await ReusedShards.exist(in: volume, flags, core) {
            volume.options[ReusedShards.option] = "on"
        }
        let input: JSONValue? =
            ReusedShards.mayExist(in: volume, flags) ? SalvageCalls.unsharded : spaces?.input
        let steps = Step.perNode(.prepareBricks, volume.topology.allBricks, volume, flags, input)
        try await core.transactions.create(volume, steps, changeRequest, state)
        return volume
    }

    func plan(_ request: VolCreateReq) async throws -> DryRunInfo {
        let state = try await cluster.fresh()
        let (volume, spaces) = try await wanted(request, state)
        try await cluster.checkReachable(
            Set(volume.topology.allBricks.map(\.peer)), state,
            "cannot create volume \(volume.name)")
        let flags = try BrickFlags(requested: request.flags, force: request.force)
        try await cluster.refuseLocked(volume.name)
        let peers = Set(volume.topology.allBricks.map(\.peer))
        let byPeer = peers.map { peer in
            (
                peer,
                BrickArguments(
                    volume: volume.id, name: volume.name, bricks: volume.allBricks(of: peer),
                    flags: flags)
            )
        }
        let given = spaces == nil ? Dictionary(uniqueKeysWithValues: byPeer) : [:]
        let notes = try await core.nodes.requireUsable(given, state)
        let bricks = volume.topology.allBricks
        let count = bricks.count.counted("brick")
        var changes = [
            PendingChange(
                .create, "volume/\(volume.name)",
                "volume \(volume.name) would be created with \(count)", to: "created")
        ]
        if let clients = volume.options[AccessRules.allowKey] {
            changes[0].text += " and auth.allow \(clients)"
        }
        changes += bricks.map { brick in
            let place = state.place(of: brick)
            return PendingChange(
                .prepare, "brick/\(place)", "\(place) would become a brick of \(volume.name)")
        }
        if let spaces {
            let made: [PendingChange] = [changes[0]] + bricks.map { state.making($0) }
            return DryRunInfo(changes: made + spaces.losses, notes: spaces.notes)
        }
        if notes.isEmpty, try await ReusedShards.exist(in: volume, flags, core) {
            changes[0].text += ", and with sharding, because its bricks contain shards"
        }
        // Skip the next query if a node just timed out, because it would time out again.
        guard notes.isEmpty, core.isLoaded("snapshots") else {
            return DryRunInfo(changes: changes, notes: notes)
        }
        return DryRunInfo(changes: changes, notes: await PossibleCopies.describe(volume, core))
    }

    /// Creates a volume from bricks that already exist. `step` adopts them.
    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, _ changeRequest: ChangeRequest
    ) async throws {
        let state = try await cluster.fresh()
        try state.checkFree(volume.name)
        guard state.volumes[volume.id] == nil else {
            throw GD2Error(.conflict, "volume \(volume.name) already exists")
        }
        try state.checkLengths(of: volume.topology.allBricks, named: volume.name)
        try state.checkOtherVolumes(volume.topology)
        try await checkGates(volume)
        try await cluster.checkReachable(
            Set(volume.topology.allBricks.map(\.peer)), state,
            "cannot create volume \(volume.name)")
        var volume = volume
        // An imported volume is not new, and keeps its clients.
        if step == .cloneBricks {
            volume.options = try state.addingDefaultClients(to: volume.options, of: volume)
        }
        volume.head.digest = try TopologyDigest.hex(of: volume.topology)
        try await core.spaces.admitting(volume, as: volume.name, changeRequest) { changeRequest in
            let steps = Step.perNode(step, volume.topology.allBricks, volume, BrickFlags(), input)
            try await core.transactions.create(volume, steps, changeRequest, state)
        }
    }

    /// `spaces` is set if gd2 chose where to place the bricks.
    private func wanted(_ request: VolCreateReq, _ state: ClusterState) async throws -> (
        volume: Volume, spaces: SpacePlan?
    ) {
        let typed = (request.subvols ?? []).flatMap { $0.bricks.map(\.peerid) }
        let request = await request.named(by: cluster.local.names, state)
        let spaces = try await spaces(for: request, state)
        var volume = try creatable(request, state, planned: spaces?.topology)
        if !typed.isEmpty, typed.allSatisfy(state.isNodeName) { volume.head.showsNodeNames = true }
        try await checkGates(volume)
        // The request may set the address family explicitly.
        let family = CreateOptions.addressFamily
        let isRequested = (request.options ?? [:]).keys.contains {
            (try? options.current.key(for: $0)) == family
        }
        let hosts = Set(volume.topology.bricks.map(\.peer)).compactMap {
            state.peers[$0]?.addresses.first
        }
        if !isRequested, await !cluster.local.names.withoutIPv4(hosts).isEmpty {
            volume.options[family] = "inet6"
        }
        return (volume, spaces)
    }

    private func spaces(for request: VolCreateReq, _ state: ClusterState) async throws -> SpacePlan?
    {
        // GD2's client always sends a size.
        guard request.size ?? 0 > 0 else { return nil }
        guard (request.subvols ?? []).isEmpty else {
            throw GD2Error(.invalid, "specify either a size or a list of bricks, not both")
        }
        // Check the name first, so that a repeated request does not fail with an out-of-space
        // error.
        if let name = try? VolumeName(validating: request.name) { try state.checkFree(name) }
        var plan = try await core.spaces.plan(.create(request))
        switch try thinArbiter(of: request, state) {
        case nil: break
        case .peer:
            throw GD2Error(
                .invalid,
                "the thin arbiter cannot be on a cluster node when gd2 creates the bricks "
                    + "(--size); choose a host outside the cluster")
        case .elsewhere(let host, let path):
            guard plan.topology.layout == .replicate(copies: 2, arbiter: false) else {
                throw GD2Error(.invalid, "\(PlacementError.badThinArbiter)")
            }
            // As in glusterd, each set reserves an index for the thin arbiter.
            for place in plan.topology.bricks.indices {
                plan.topology.bricks[place].index += place / 2
            }
            plan.topology.thinArbiter = .elsewhere(host: host, path: path)
        }
        return plan
    }

    /// Refuses features that older daemons in the cluster would misread.
    private func checkGates(_ volume: Volume) async throws {
        if volume.topology.thinArbiter != nil { try await cluster.gates.require(.thinArbiter) }
        if OptionTable.extendsGraphs(volume.options) {
            try await cluster.gates.require(.extendedGraphs)
        }
        let entries = volume.options.keys.compactMap(options.current.entry)
        if entries.contains(where: { $0.opVersion > GlusterRelease.v10.opVersion }) {
            try await cluster.gates.require(.gluster11Options)
        }
    }

    /// Builds the volume that `request` describes. The nodes check the brick directories later.
    private func creatable(_ request: VolCreateReq, _ state: ClusterState, planned: Topology? = nil)
        throws
        -> Volume
    {
        let name = try validating { () throws(VolumeNameError) in
            try VolumeName(validating: request.name)
        }
        if let transport = request.transport, !transport.isEmpty, transport != "tcp" {
            throw GD2Error(.invalid, "transport \(transport) is not supported; use tcp")
        }
        try state.checkFree(name)
        let topology = try planned ?? topology(for: request, state)
        try state.checkLengths(of: topology.allBricks, named: name)
        if let witness = topology.allBricks.compactMap({ state.peers[$0.peer] })
            .first(where: \.isWitness)
        {
            throw GD2Error(
                .invalid,
                "cannot create volume \(name): \(witness.name) is a witness "
                    + "(a quorum-only node) and cannot host bricks; "
                    + "choose another node (glustercli peer list)"
            )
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
        var desired = request.options ?? [:]
        if let place = Self.thinArbiterOption(in: request) { desired[place.key] = nil }
        try options.owned.refuse(desired.keys.sorted(), of: "\(name)", options.current)
        let values = try validating { () throws(OptionError) in
            try options.current.validate(desired, of: volume)
        }
        try options.current.checkOpVersion(of: values.keys, state)
        volume.options.merge(values) { $1 }
        volume.options = try state.addingDefaultClients(to: volume.options, of: volume)
        volume.noteSpellings(options.current.typed(desired))
        try state.networks.check(volume)
        return volume
    }

    private func topology(for request: VolCreateReq, _ state: ClusterState) throws -> Topology {
        let subvolumes = try (request.subvols ?? []).map { subvolume in
            var spec = VolumeSpec.Subvolume(
                type: subvolume.type,
                bricks: try subvolume.bricks.map { try state.brick($0) })
            spec.copies = subvolume.replica.flatMap { $0 > 0 ? $0 : nil }
            spec.arbiters = subvolume.arbiter
            spec.disperse = subvolume.disperseCount
            spec.disperseData = subvolume.disperseData
            spec.redundancy = subvolume.disperseRedundancy
            return spec
        }
        var spec = VolumeSpec(subvolumes: subvolumes, force: request.force ?? false)
        spec.thinArbiter = try thinArbiter(of: request, state)
        var generator = SystemRandomNumberGenerator()
        let topology: Topology
        do throws(PlacementError) {
            topology = try Placement.topology(for: spec, using: &generator)
        } catch {
            let isDisperse = subvolumes.first?.type.lowercased() == "disperse"
            throw GD2Error(.invalid, "\(error)", fields: error.fields(isDisperse: isDisperse))
        }
        try state.checkOtherVolumes(topology)
        return topology
    }

    /// GD2's client sends the thin arbiter as an option.
    private static func thinArbiterOption(
        in request: VolCreateReq
    ) -> (key: String, value: String)? {
        request.options?.first { $0.key.hasSuffix("replicate.thin-arbiter") }
            .map { (key: $0.key, value: $0.value) }
    }

    /// Parses `HOST:/PATH`. A host outside the cluster runs its own process, which gd2 does not
    /// manage.
    private func thinArbiter(
        of request: VolCreateReq, _ state: ClusterState
    ) throws -> VolumeSpec.ThinArbiter? {
        guard let text = request.thinArbiter ?? Self.thinArbiterOption(in: request)?.value
        else { return nil }
        guard let separator = text.firstRange(of: ":/"), !text.hasPrefix(":") else {
            throw GD2Error(.invalid, "invalid thin arbiter \"\(text)\": expected HOST:/PATH")
        }
        let host = String(text[..<separator.lowerBound])
        let path = try validating { () throws(BrickPathError) in
            try BrickPath(validating: "/" + text[separator.upperBound...])
        }
        if let peer = state.peer(named: host) {
            return .peer(VolumeSpec.RequestedBrick(peer: peer.id, path: path))
        }
        // An IPv6 address has brackets here, but not in volfiles.
        let isBracketed = host.hasPrefix("[") && host.hasSuffix("]")
        return .elsewhere(
            host: isBracketed ? String(host.dropFirst().dropLast()) : host, path: path)
    }
}

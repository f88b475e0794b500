import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Completes a node whose ID a new machine has taken over. The disks show what has survived: a
/// brick that is there is kept, and a missing one is rebuilt.
struct MachineTakeover {
    let order: ReplacementOrder
    let core: any VolumeCore

    private var call: RouteCall { RouteCall(caller: Feature.nodeReplacement.name, parameters: [:]) }

    /// The machine's disks cannot be read before it joins, so the plan covers both outcomes.
    func plan(_ peer: Peer) async throws -> DryRunInfo {
        let summary =
            "node \(peer.name) would keep its ID, gateways and sessions on the new machine"
        var changes = [PendingChange(.set, "peer/\(peer.name)", summary)]
        var notes: [String] = []
        for device in try await devices() {
            let name = "\(peer.name):\(device.path)"
            if device.kind == .lvm, peer.restoration == .first {
                notes.append("device \(name) would be kept; a new disk would not be formatted")
                continue
            }
            let verb = device.kind == .lvm ? "be formatted and replace" : "replace"
            notes.append(
                "device \(name) would be kept if the machine has its disk; otherwise, an empty "
                    + "disk at that path would \(verb) it, without its snapshots and trash")
        }
        for (volume, brick) in try await core.hostedBricks(of: peer.id) {
            let subject = "brick \(core.name(of: brick)) of volume \(volume.name)"
            let isAlone = volume.topology.layout == .distribute
            let fate = isAlone ? "; no other brick has its files" : ", and rebuilt otherwise"
            let text = "\(subject) would be kept if the machine has it\(fate)"
            changes.append(PendingChange(.set, "volume/\(volume.name)", text))
            guard order.discardData == true else { continue }
            let loss = "if \(subject) is missing, any files that only it had would be discarded"
            changes.append(.loss(in: "\(volume.name)", loss))
        }
        for loss in try await core.effects(of: .replace, on: peer, force: true).losses
        where !loss.object.hasPrefix("device/") {
            notes.append("\(loss.object) is lost unless the machine has the old data disks")
        }
        return DryRunInfo(changes: changes, notes: notes)
    }

    func stages() async throws -> [[ReplacementTask]] {
        let peer = try await core.peer("\(order.new)")
        let devices = try await self.devices()
        var checks: [ReplacementTask] = []
        var repairs: [ReplacementTask] = []
        if !peer.isWitness { repairs.append(task("trash") { try await adoptTrash() }) }
        for (volume, brick) in try await core.hostedBricks(of: peer.id) {
            if !order.finished.contains("start"), brick != volume.topology.thinArbiter?.brick {
                checks.append(task("check \(brick.id)") { try await identify(brick, of: volume) })
            }
            let isOnDevice = devices.contains { "\(brick.path)/".hasPrefix($0.path + "/") }
            guard !isOnDevice, volume.modelSpace(for: brick) == nil else { continue }
            repairs.append(task("\(brick.id)") { try await rebuild(brick, of: volume) })
        }
        for device in devices {
            repairs.append(ReplacementTask(id: device.path) { try await rebuild(device) })
        }
        repairs.append(
            task("gateways") {
                try await GatewayMembers.replace(peer.id, with: peer.id, call, core)
            })
        if peer.restoration != nil {
            checks.append(
                task("shared") { try await RestoredNode.recreateSharedStorage(of: peer.id, core) })
        }
        let start = task("start") { try await core.mark(peer) { $0.isInMaintenance = false } }
        let finish = task("finish") {
            try await core.mark(peer) { ($0.replacedName, $0.restoration) = (nil, nil) }
        }
        return [checks, [start], repairs, [finish]]
    }

    private func task(_ id: String, _ body: @escaping () async throws -> Void) -> ReplacementTask {
        ReplacementTask(id: id) {
            try await body()
            return nil
        }
    }

    private func devices() async throws -> [Device] {
        try await Device.table.all(core).values.filter { $0.peer == order.new }
            .sorted { $0.path < $1.path }
    }

    /// GlusterFS would accept any brick of the volume, and misread its record of pending heals.
    private func identify(_ brick: Brick, of volume: Volume) async throws {
        let refusal = "cannot use brick \(core.name(of: brick))"
        let id = try await core.send(
            NodeReplacementCalls.identify, brick, to: brick.peer, or: refusal)
        guard !id.isEmpty, id != brick.id.bytes else { return }
        if let found = volume.topology.bricks.first(where: { $0.id.bytes == id }) {
            throw GD2Error(
                .conflict,
                "\(refusal): the directory holds \(core.name(of: found)); mount the correct disk")
        }
        // A clone has its origin's IDs until it starts, and a restored store may not list a newer
        // brick.
        guard volume.head.state == .started, try await core.peers()[brick.peer]?.restoration == nil
        else { return }
        throw GD2Error(
            .conflict,
            "\(refusal): the directory holds a brick that is not part of volume \(volume.name); "
                + "mount the correct disk, or move the directory aside to rebuild the brick")
    }

    private func rebuild(_ brick: Brick, of volume: Volume) async throws {
        let refusal = "cannot rebuild brick \(core.name(of: brick))"
        let item = VolumeBrick(brick, of: volume.id)
        if try await core.presence(of: [item], on: nil, or: refusal) == [.present] { return }
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "\(refusal): the volume is not started; "
                    + "run glustercli volume start \(volume.name) force")
        }
        let (peer, path) = ("\(brick.peer)", "\(brick.path)")
        guard brick != volume.topology.thinArbiter?.brick else {
            // A thin arbiter cannot be reset in place.
            var request = ReplaceBrickReq(
                oldPeer: peer, oldPath: path, newPeer: peer,
                newPath: "\(path)-\(volume.head.generation)")
            request.flags = order.flags
            return try await core.replaceBrick(request, of: volume, for: call)
        }
        _ = try await core.send(
            ReplacementCalls.makeParents, [brick.path], to: brick.peer, or: refusal)
        var request = ResetBrickReq(brick: BrickReq(peerid: peer, path: path))
        request.flags = order.brickFlags(for: volume)
        request.discardData = order.discardData
        try await core.resetBrick(request, of: volume, for: call)
    }

    private func rebuild(_ device: Device) async throws -> String? {
        let node = core.peerName(device.peer)
        if let running = try await RebuildOrder.table.current(core)[device.key], running.isActive,
            running.job != nil, order.discardData != true || running.request.discardData == true
        {
            return running.blocker ?? "rebuilding the bricks of \(node):\(device.path)"
        }
        var request = DiskReplaceReq(peer: "\(device.peer)", path: device.path)
        request.discardData = order.discardData
        let started: DiskReplaceInfo
        do throws(GD2Error) {
            let replacement = try await DiskReplacement(request, core)
            let peer = try await core.peer(request.peer)
            // The first node's job starts automatically, so the user saw no plan for this disk.
            if replacement.formatsDisk, peer.restoration == .first {
                throw GD2Error(
                    .conflict,
                    "cannot use device \(node):\(device.path): the path has a different disk, "
                        + "which a store restore does not format; attach the original disk, or "
                        + "check glustercli device scan \(node) and replace the disk")
            }
            started = try await replacement.start(for: call)
        } catch {
            let command = "glustercli device replace \(node) \(device.path)"
            throw GD2Error(error.code, "\(error.message) (for this disk alone, use \(command))")
        }
        if started.job != nil { return "rebuilding the bricks of \(node):\(device.path)" }
        if let reason = started.skipped.first { throw GD2Error(.conflict, reason) }
        return nil
    }

    /// The node's list of its trash was on the system disk. The other nodes of a deleted volume
    /// still have the volume's definition.
    private func adoptTrash() async throws {
        let own = Set(try await devices().map(\.path))
        guard !own.isEmpty else { return }
        let refusal = "cannot recover the trash of \(core.peerName(order.new))"
        var seen = Set(try await core.volumes().map(\.id))
        let others = try await core.allPeers().subtracting([order.new])
        for (peer, summary) in await FormerSurvey(of: others, core).records
        where !summary.trash.isEmpty && !seen.contains(summary.id) {
            let record = try await core.send(
                FormerVolumeCalls.record, summary.id, to: peer, or: refusal)
            guard let record, record.definition != nil, record.unowned == nil else { continue }
            seen.insert(record.id)
            _ = try await core.send(FormerVolumeCalls.adopt, record, to: order.new, or: refusal)
        }
    }
}

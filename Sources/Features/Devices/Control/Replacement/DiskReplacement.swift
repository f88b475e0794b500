import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// A validated request to rebuild bricks on a new disk at the path of the old one. The disk itself
/// shows which bricks are lost, so a repeated request rebuilds only what is still missing.
///
/// The initializer changes nothing. ``plan`` is the dry run, and ``start(for:)`` starts the job.
struct DiskReplacement {
    static let route = API.diskReplace.change(
        plan: { request, _, core in try await DiskReplacement(request, core).plan },
        answer: { request, call, core in try await DiskReplacement(request, core).start(for: call) }
    )

    private let core: any VolumeCore
    private let peer: Peer
    private var order: RebuildOrder
    private var inventory: DeviceInventory
    private var isRunning = false
    private var needsSetup = false
    /// True if the disk still has one of its bricks, and so is not new.
    private var hasBricks = false
    private var changes: [PendingChange] = []
    private var effects = DryRunInfo(changes: [])
    /// The bricks to rebuild that gd2 did not create.
    private var directories: [BrickPath] = []

    init(_ request: DiskReplaceReq, _ core: any VolumeCore) async throws(GD2Error) {
        try await core.require(.dependents)
        let peer = try await core.peer(request.peer)
        var request = request
        request.peer = "\(peer.id)"
        request.path = try DeviceRoutes.valid(request.path)
        var fence: [String] = []
        for name in request.fence ?? [] { fence.append("\(try await core.peer(name).id)") }
        request.fence = fence.isEmpty ? nil : fence
        self.core = core
        self.peer = peer
        order = RebuildOrder(request: request)
        inventory = try await DeviceInventory(core)
        let orders = try await RebuildOrder.table.current(core)
        if let known = orders[key], known.isActive, known.job != nil, known.request == request {
            order = known
            isRunning = true
        } else {
            try await validate()
        }
    }

    var formatsDisk: Bool { needsSetup && device?.kind == .lvm }

    var plan: DryRunInfo {
        let running: [String] = isRunning ? ["job \(order.job ?? "") is replacing this disk"] : []
        return DryRunInfo(changes: changes, notes: running + order.skipped).appending(effects)
    }

    func start(for call: RouteCall) async throws(GD2Error) -> DiskReplaceInfo {
        if isRunning { return DiskReplaceInfo(job: order.job, skipped: order.skipped) }
        var new: Device?
        // Formatting can take minutes, so the lock covers only the records.
        if needsSetup, let old = device { new = try await setUp(old, isPlan: false).entry.device }
        if !directories.isEmpty {
            _ = try await core.send(
                ReplacementCalls.makeParents, directories, to: peer.id, or: refusal)
        }
        var order = self.order
        try await core.changingDevices {
            let stored = try await Device.table.all(core)[key]
            if var device = new ?? stored, needsSetup || order.isActive {
                device.state = .enabled
                try await MoveOrder.table.set(key, nil, core)
                try await Device.table.set(key, device, core)
            }
            guard order.isActive else { return }
            if let known = try await RebuildOrder.table.current(core)[key], known.isActive {
                order.job = known.job
            }
            try await RebuildOrder.table.set(key, order, core)
            guard order.job == nil else { return }
            let job = try await core.follow(
                .diskReplacement, key, object: "peer/\(peer.name)", parts: order.bricks.count,
                for: call)
            order.job = "\(job)"
            try await RebuildOrder.table.set(key, order, core)
        }
        await core.reportLosses(in: effects, of: nil)
        return DiskReplaceInfo(job: order.job, skipped: order.skipped)
    }

    private var path: String { order.request.path }
    private var key: String { Device.key(peer.id, path) }
    private var name: String { "\(peer.name):\(path)" }
    private var refusal: String { "cannot replace disk \(name)" }
    private var device: Device? { inventory.entries[key]?.device }

    private mutating func validate() async throws(GD2Error) {
        var found: [(volume: Volume, brick: Brick)] = []
        for volume in try await core.volumes() {
            for brick in volume.allBricks(of: peer.id) {
                // The placeholder for a clone's missing brick has a model, and is on no disk.
                let isInside = "\(brick.path)/".hasPrefix(path + "/")
                if brick.deviceKey == key || isInside && volume.modelSpace(for: brick) == nil {
                    found.append((volume, brick))
                }
            }
        }
        guard device != nil || !found.isEmpty else {
            throw GD2Error(
                .notFound,
                "\(refusal): the path is not a device and contains no bricks; "
                    + "see glustercli device list and glustercli volume show")
        }
        if let device { needsSetup = try await core.problem(of: device, or: refusal) != nil }
        if found.contains(where: { $0.brick.space == nil }) {
            let nested = try await bricksOfNestedDisks()
            found.removeAll { nested.contains($0.brick.id) }
        }
        let items: [VolumeBrick] = found.map { VolumeBrick($0.brick, of: $0.volume.id) }
        var states = [BrickPresence](repeating: .unprovisioned, count: items.count)
        if device?.kind != .lvm || !needsSetup {
            states = try await core.presence(of: items, on: device, or: refusal)
        }
        hasBricks = states.contains(.present)
        let isBlank = !states.isEmpty && !hasBricks
        if device?.kind != .lvm {
            // An interrupted request may have marked the directory without storing its record.
            if device != nil, isBlank { needsSetup = true }
            // This also tests the disk, because a device's usage shows a hang only after a while.
            let mount = try await core.send(
                ReplacementCalls.mountPoint, path, to: peer.id, or: refusal)
            if device == nil || needsSetup { try requireOwnDisk(mount) }
        }
        if needsSetup, let old = device { try await planSetup(old) }
        for (item, state) in zip(found, states) where state != .present {
            try await add(item.brick, of: item.volume, state)
        }
        if needsSetup && !hasBricks || device == nil && isBlank {
            let use = DeviceUse(node: peer.id, path: path, bricks: [])
            effects = try await core.effects(of: .device(use, .replace))
        }
    }

    /// Returns the bricks of failed or unmounted disks whose mount points are inside this disk.
    private func bricksOfNestedDisks() async throws(GD2Error) -> Set<BrickID> {
        let report = try await core.send(DeviceCalls.health, true, to: peer.id, or: refusal)
        var bricks: Set<BrickID> = []
        for failure in report.failures where failure.mountPoint.hasPrefix(path + "/") {
            bricks.formUnion(failure.bricks)
        }
        return bricks
    }

    /// Without its disk, the directory is empty too, and the heal would fill another file system.
    private func requireOwnDisk(_ mount: String) throws(GD2Error) {
        guard mount != path, order.request.force != true else { return }
        throw GD2Error(
            .conflict,
            "\(refusal): no disk is mounted there; mount the new disk, "
                + "or add --force to use the file system at \(mount)")
    }

    private func setUp(_ old: Device, isPlan: Bool) async throws(GD2Error)
        -> (entry: DeviceInventory.Entry, content: String?)
    {
        var request = DeviceAddReq(device: path)
        // Every other provisioner follows from the new disk's file system.
        if old.kind == .loop { request.provisioner = old.kind.rawValue }
        request.tags = old.tags
        request.overcommit = old.overcommit
        request.wipe = order.request.wipe
        let call = RouteCall(caller: Device.feature, parameters: ["peer": "\(peer.id)"])
        do throws(GD2Error) {
            var result = try await DeviceRoutes.setUp(
                request, isPlan: isPlan, call, core, replacing: old)
            // A directory's size comes from its free space, which excludes its bricks.
            if hasBricks { result.entry.device.bytes = old.bytes }
            return result
        } catch {
            guard old.kind == .lvm, error.code == .conflict || error.code == .invalid else {
                throw error
            }
            throw GD2Error(
                error.code,
                "\(error.message). Disk names can change, so check glustercli device scan "
                    + "\(peer.name) first. If the new disk has another name, run glustercli device "
                    + "replace \(peer.name) \(path) NEW-DISK --failed")
        }
    }

    private mutating func planSetup(_ old: Device) async throws(GD2Error) {
        let (entry, content) = try await setUp(old, isPlan: true)
        let (key, new) = (self.key, entry.device.afterFormatting)
        inventory.entries[key]?.device = new
        let verb = new.kind == .lvm ? "be formatted and replace" : "replace"
        let disk: String = new.disk.map { ", \($0)" } ?? ""
        let facts = "\(new.kind.rawValue), \(ByteSize.text(new.bytes))\(disk)"
        changes.append(
            PendingChange(.set, "device/\(name)", "the new disk (\(facts)) would \(verb) \(name)"))
        if let content {
            changes.append(
                .loss(of: "disk/\(name)", "the new disk's contents (\(content)) would be erased"))
        }
    }

    private mutating func add(_ brick: Brick, of volume: Volume, _ state: BrickPresence)
        async throws(GD2Error)
    {
        let place = core.name(of: brick)
        let subject = "brick \(place) of volume \(volume.name)"
        if let reason = reasonToSkip(brick, of: volume) {
            order.skipped.append("cannot rebuild \(subject): \(reason)")
            return
        }
        let own: DryRunInfo
        if brick.space != nil {
            try requireSpace(for: brick, of: volume)
            var request = order.replacement(of: brick, volume)
            request.sourceOnly = true
            own = try await core.planBrickReplacement(request, of: volume)
        } else {
            guard state != .foreign else {
                throw GD2Error(
                    .conflict,
                    "\(refusal): \(brick.path) has files, but is not a brick of volume "
                        + "\(volume.name); move that directory away, then try again")
            }
            own = try await core.planBrickReset(order.reset(of: brick), of: volume)
            directories.append(brick.path)
        }
        order.bricks.append(brick.id)
        let object = "brick/\(place)"
        changes.append(
            PendingChange(.prepare, object, "\(subject) would be rebuilt on the new disk"))
        // What happens to the old directory matters only if it has files.
        changes += own.changes.filter { state == .foreign || !$0.object.hasPrefix("brick/") }
    }

    /// Such a brick must not keep the other volumes degraded.
    private func reasonToSkip(_ brick: Brick, of volume: Volume) -> String? {
        let arguments = "\(volume.name) \(core.name(of: brick))"
        if brick == volume.topology.thinArbiter?.brick {
            return "it is a thin arbiter; run glustercli volume replace-brick \(arguments) "
                + "NODE:/PATH"
        }
        if volume.topology.layout == .distribute {
            let cause = "no other brick has its files; to discard them,"
            if brick.space != nil {
                return volume.topology.bricks.count == 1
                    ? "\(cause) stop and delete the volume"
                    : "\(cause) run glustercli volume remove-brick \(arguments) force"
            }
            if order.request.discardData != true { return "\(cause) add --discard-data" }
        }
        guard volume.head.state == .started else {
            return "the volume is not started; run glustercli volume start \(volume.name) force, "
                + "then repeat this command"
        }
        let (layout, online) = (volume.topology.layout, core.reportedOnline(of: volume))
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        let sources: Int = set.count { $0 != brick && !$0.isArbiter && online.contains($0.id) }
        guard layout != .distribute, sources < Int(layout.sizeFactor) else { return nil }
        return "too few bricks of its set are online to heal from; bring them back and repeat this "
            + "command, or restore the volume from a backup"
    }

    private func requireSpace(for brick: Brick, of volume: Volume) throws(GD2Error) {
        var placer = DevicePlacer(inventory)
        placer.inventory.entries = inventory.entries.filter { $0.key == brick.deviceKey }
        placer.inventory.entries[key]?.device.state = .enabled
        if let space = brick.space { placer.filter.follow(space) }
        placer.keepDevice(of: brick)
        guard placer.replacement(for: brick, in: volume) != nil else {
            throw placer.failure("cannot rebuild the brick of volume \(volume.name)")
        }
    }
}

extension Device {
    /// A planned LVM device has the size of its disk, of which the thin pool gets 95%.
    var afterFormatting: Device {
        var device = self
        if kind == .lvm, group == nil { device.bytes = bytes / 20 * 19 }
        return device
    }
}

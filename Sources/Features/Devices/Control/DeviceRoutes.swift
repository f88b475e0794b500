import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema
import Transaction

/// The GD2 routes for devices, plus device removal.
enum DeviceRoutes {
    static let all: [FeatureRoute] = [
        API.devicesList.read { _, core in try await infos(DeviceInventory(core).sorted, core) },
        API.devicesInPeer.read { call, core in
            let peer = try await peer(call, core)
            return try await infos(
                DeviceInventory(core).sorted.filter { $0.device.peer == peer.id }, core)
        },
        API.deviceInfo.read { call, core in try await infos([entry(call, core)], core) },
        API.deviceDependents.read { call, core in
            try await core.dependents(of: entry(call, core).use)
        },
        API.diskList.read { call, core in
            let directory = try valid(call.query["folder"] ?? "")
            guard directory.hasPrefix("/dev/") else {
                throw GD2Error(.invalid, "specify a directory under /dev")
            }
            return try await core.send(
                DeviceCalls.disks, directory, to: peer(call, core).id,
                or: "cannot list the disks in \(directory)")
        },
        add, edit, remove, DiskRoutes.scan,
    ]

    private static let add = API.deviceAdd.change(
        location: { "/v1/devices/\($0.peerID)\($0.device)" },
        plan: { request, call, core in
            let (entry, content) = try await setUp(request, isPlan: true, call, core)
            let what = entry.device.kind == .lvm ? "be formatted and added as" : "be added as"
            let disk = entry.device.disk.map { ", \($0)" } ?? ""
            return DryRunInfo(
                changes: [
                    PendingChange(
                        .create, "device/\(entry.name)",
                        "\(entry.name) would \(what) a device (\(entry.device.kind.rawValue), "
                            + "\(ByteSize.text(entry.device.bytes))\(disk))")
                ],
                notes: content.map { ["the existing contents of the disk (\($0)) would be erased"] }
                    ?? [])
        },
        answer: { request, call, core in
            let entry = try await setUp(request, isPlan: false, call, core).entry
            // Formatting can take minutes, so the lock covers only the record.
            try await core.changingDevices {
                guard try await Device.table.all(core)[entry.device.key] == nil else {
                    throw GD2Error(.conflict, "device \(entry.name) already exists")
                }
                try await Device.table.set(entry.device.key, entry.device, core)
            }
            return info(entry, nil)
        })

    private static let edit = API.deviceEdit.change(plan: planEdit) { request, call, core in
        try await core.changingDevices {
            let device = try edited(await entry(call, core).device, request)
            if device.state == .enabled { try await MoveOrder.table.set(device.key, nil, core) }
            try await Device.table.set(device.key, device, core)
        }
    }

    private static func planEdit(
        _ request: DeviceEditReq, _ call: RouteCall, _ core: any VolumeCore
    ) async throws -> DryRunInfo {
        let entry = try await entry(call, core)
        let change = PendingChange(
            .set, "device/\(entry.name)", "device \(entry.name) would be updated")
        return DryRunInfo(
            changes: try edited(entry.device, request) == entry.device ? [] : [change])
    }

    private static let remove = API.deviceDelete.change(plan: planRemoval) { call, core in
        let entry = try await removable(call, core)
        let trash = try await trash(on: entry, core)
        let effects = try await core.effects(of: .device(entry.use, .remove))
        do throws(GD2Error) {
            try await core.purgeTrash(trash.map(\.id), on: entry.device.peer)
            _ = try await core.send(
                DeviceCalls.release, entry.device, to: entry.device.peer,
                or: "cannot remove device \(entry.name)")
        } catch { if entry.device.state != .failed { throw error } }
        try await core.changingDevices {
            try await MoveOrder.table.set(entry.device.key, nil, core)
            try await Device.table.set(entry.device.key, nil, core)
        }
        await core.reportLosses(in: effects, of: nil)
    }

    static func planRemoval(_ call: RouteCall, _ core: any VolumeCore) async throws -> DryRunInfo {
        let after: String? = call.query["after"]
        let found: DeviceInventory.Entry
        switch after {
        case nil: found = try await removable(call, core)
        case "evacuate", "replace": found = try await entry(call, core)
        default: throw GD2Error(.invalid, "invalid value for after: expected evacuate or replace")
        }
        let name = found.name
        let disk = found.device.disk.map { " (\($0))" } ?? ""
        var changes = [
            PendingChange(.delete, "device/\(name)", "device \(name)\(disk) would be removed")
        ]
        do throws(GD2Error) {
            for brick in try await trash(on: found, core) {
                let place = core.name(of: brick)
                let text = "brick \(place) would be deleted from the trash, including all its files"
                changes.append(.loss(of: "brick/\(place)", text))
            }
        } catch {
            // The device may be marked as failed before it is removed.
            guard after != nil, error.code == .unavailable else { throw error }
            let text = "cannot list the trash on \(name); any bricks in it would be lost"
            changes.append(.loss(of: "trash/\(name)", text))
        }
        let kind: DeviceChangeKind = after == "replace" ? .replace : .remove
        let effects = try await core.effects(of: .device(found.use, kind))
        return DryRunInfo(changes: changes + effects.changes, notes: effects.notes)
    }

    private static func peer(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> Peer
    {
        try await core.peer(call.parameters["peer"] ?? "")
    }

    private static func entry(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> DeviceInventory.Entry
    {
        try await DeviceInventory(core).entry(peer(call, core), call.parameters["path"] ?? "")
    }

    private static func removable(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> DeviceInventory.Entry
    {
        let entry = try await entry(call, core)
        // On a failed disk, there is nothing left to protect.
        if entry.bricks.isEmpty, entry.device.state != .failed, let old = entry.departed.first {
            throw GD2Error(
                .conflict,
                "cannot remove device \(entry.name): a former brick of volume \(old.volume) is "
                    + "still being moved to gd2's brick trash; "
                    + "run glustercli job wait \(old.job), then try again"
            )
        }
        guard let volume = entry.bricks.first?.volume else { return entry }
        throw GD2Error(
            .conflict,
            "cannot remove device \(entry.name): it still has bricks, "
                + "including a brick of volume \(volume); "
                + "move them first with "
                + "glustercli device evacuate \(entry.node) \(entry.device.path)"
        )
    }

    /// Returns the device's bricks that are in the trash. Throws if the device has a brick that is
    /// missing from the restored store.
    private static func trash(on entry: DeviceInventory.Entry, _ core: any VolumeCore)
        async throws(GD2Error) -> [Brick]
    {
        let survey = await FormerSurvey(of: [entry.device.peer], core)
        if let cause = survey.failures.values.first, entry.device.state != .failed {
            throw GD2Error(.unavailable, "cannot remove device \(entry.name): \(cause)")
        }
        try survey.requireNoUnowned(on: entry)
        return survey.records.flatMap(\.volume.trash).map(\.brick).filter {
            $0.space?.device == entry.device.path
        }
    }

    /// Applies the rules for brick paths, because the device's path becomes their prefix.
    static func valid(_ path: String) throws(GD2Error) -> String {
        guard let valid = try? BrickPath(validating: path), path.utf8.count <= pathBytesMax else {
            throw GD2Error(
                .invalid,
                "invalid path \"\(path.prefix(200))\": expected an absolute path of at most "
                    + "\(pathBytesMax) bytes, without spaces, commas, quotes or .. components"
            )
        }
        return "\(valid)"
    }

    private static let pathBytesMax = 150

    static func setUp(
        _ request: DeviceAddReq, isPlan: Bool, _ call: RouteCall, _ core: any VolumeCore,
        replacing old: Device? = nil
    )
        async throws(GD2Error) -> (entry: DeviceInventory.Entry, content: String?)
    {
        let (peer, path) = (try await peer(call, core), try valid(request.device))
        let refusal = "cannot \(old == nil ? "add device" : "replace disk") \(peer.name):\(path)"
        guard !peer.isWitness else {
            throw GD2Error(.invalid, "\(refusal): a witness node cannot have bricks")
        }
        // The node needs the old volume group, to refuse the old disk itself.
        let others = try await Device.table.all(core).values.filter {
            $0.peer == peer.id && ($0.path != old?.path || $0.group != nil)
        }
        guard old != nil || !others.contains(where: { $0.path == path }) else {
            let advice = "; if that name now belongs to another disk, see glustercli device scan"
            throw GD2Error(
                .conflict,
                "device \(peer.name):\(path) already exists"
                    + (path.hasPrefix("/dev/") ? advice : "")
                    + "; to replace a failed disk, run glustercli device replace "
                    + "\(peer.name) \(path)")
        }
        if let wipe = request.wipe, try valid(wipe) != path {
            throw GD2Error(
                .invalid,
                "\(refusal): --wipe must specify the same disk that you are adding (\(path))")
        }
        var setup = DeviceSetup(
            path: path, mayWipe: request.wipe != nil, isPlan: isPlan, others: others)
        if let kind = request.provisioner, !kind.isEmpty {
            setup.kind = try .named(kind, "provisioner")
        }
        do throws(GD2Error) {
            try await core.require(.zfs)
            setup.allowsZFS = true
        } catch { if setup.kind == .zfs || error.code != .conflict { throw error } }
        var spec = DeviceEditReq()
        (spec.tags, spec.overcommit) = (request.tags, request.overcommit)
        // Validate the settings before formatting the disk.
        _ = try edited(Device(peer: peer.id, path: path, kind: .lvm, bytes: 0), spec)
        let outcome = try await outcome(of: setup, on: peer.id, core, or: refusal)
        return (
            DeviceInventory.Entry(try edited(outcome.device, spec), node: peer.name),
            outcome.content
        )
    }

    /// Retries, because setting up a slow disk can exceed the request timeout. Each attempt resumes
    /// where the previous one stopped.
    private static func outcome(
        of setup: DeviceSetup, on peer: PeerID, _ core: any VolumeCore, or refusal: String
    ) async throws(GD2Error) -> DeviceSetup.Outcome {
        var tries = setup.isPlan ? 1 : 4
        while true {
            tries -= 1
            do {
                return try await core.send(DeviceCalls.setUp, setup, to: peer, or: refusal)
            } catch {
                guard tries > 0, error.code == .unavailable || error.code == .timedOut else {
                    throw error
                }
            }
        }
    }

    static func edited(_ old: Device, _ request: DeviceEditReq) throws(GD2Error) -> Device {
        var device = old
        if let state = request.state { device.state = try .named(state, "state") }
        if let tags = request.tags { device.tags = try DeviceTags.valid(tags) }
        device.overcommit = request.overcommit ?? device.overcommit
        guard (0.1...20).contains(device.overcommit) else {
            throw GD2Error(.invalid, "overcommit must be between 0.1 and 20")
        }
        return device
    }

    private static func infos(_ entries: [DeviceInventory.Entry], _ core: any VolumeCore) async
        -> [DeviceInfo]
    {
        let usages = await core.deviceUsage(of: entries.map(\.device))
        return entries.map { info($0, usages[$0.device.key]) }
    }

    private static func info(_ entry: DeviceInventory.Entry, _ usage: DeviceUsage?) -> DeviceInfo {
        let device = entry.device
        var info = DeviceInfo(
            device: device.path, provisioner: device.kind.rawValue, state: device.state.rawValue,
            peerID: "\(device.peer)", peerName: entry.node)
        (info.totalSize, info.usedSize, info.freeSize) = (
            device.bytes, entry.promised, entry.availableBytes
        )
        (info.tags, info.overcommit, info.isUsed) = (
            device.tags, device.overcommit, !entry.bricks.isEmpty
        )
        (info.fullPercent, info.problem) = (
            usage?.problem == nil && usage?.isInactive != true ? usage?.percent : nil,
            usage?.problem
        )
        info.disk = usage?.disk ?? device.disk
        info.bricks = entry.bricks.map {
            DeviceInfo.Brick(
                volume: "\($0.volume)", path: "\($0.brick.path)", size: $0.brick.space?.bytes ?? 0)
        }
        return info
    }
}

extension FormerSurvey {
    /// Throws if the device has a brick that is missing from the restored store, because a move
    /// would skip that brick.
    func requireNoUnowned(on entry: DeviceInventory.Entry) throws(GD2Error) {
        for (peer, volume) in records
        where peer == entry.device.peer
            && volume.unowned?.contains(where: { $0.space?.device == entry.device.path }) == true
        {
            throw GD2Error(
                .conflict,
                "cannot evacuate or remove device \(entry.name): it holds a brick of volume "
                    + "\(volume.name) that the restored cluster configuration does not list. To "
                    + "add the brick back to the configuration, run glustercli volume attach "
                    + "\(volume.name)"
            )
        }
    }
}

import CLIClient
import ClusterFormat
import FeatureAPI
import Formats
import GD2Error
import GlusterModel
import RESTAPI
import VolumeOptions

extension ApplyPlanner {
    /// gd2-rest checks the values of the bitrot feature's options.
    private static let table = OptionTable.standard.owning([
        "features.scrub": [], "features.scrub-freq": [], "features.scrub-throttle": [],
    ])

    func planVolumes() {
        let options = differing(file.options, from: live.options, isGlobal: true)
        if !options.isEmpty {
            visit(nil, at: ["options"]) {
                add(
                    .clusterOptions, .set,
                    "change cluster options: \(Self.text(of: options, from: live.options))",
                    API.setClusterOptions(body: VolOptionReq(options: options)), needs: [.nodes],
                    provides: [.clusterOptions])
            }
        }
        for volume in file.volumes {
            visit("volume/\(volume.name)", at: ["volumes", volume.name]) {
                let old = volumes[volume.name]
                if let old { try planChanges(volume, old) } else { try planCreation(volume) }
                try planState(volume, old)
                planQuota(volume, old)
                planSchedules(of: volume)
            }
        }
    }

    /// Throws unless the volume will be running.
    func requireStarted(_ name: String) throws {
        let (listed, old) = (file.volumes.first { $0.name == name }, volumes[name])
        guard listed != nil || old != nil else {
            throw GD2Error(.invalid, "volume \(name) does not exist; add it under volumes")
        }
        if old?.state == .started { return }
        if let listed, Self.isStarted(listed, old) { return }
        throw GD2Error(.invalid, "volume \(name) is not started; set started: true for it")
    }

    /// Splits the value of `auth.allow`.
    static func clients(in list: String) -> [String] {
        list.split { $0 == "," || $0.isWhitespace }.map { String($0) }
    }

    /// A volume that has never run may be from an interrupted run. A stopped one stays stopped.
    private static func isStarted(_ volume: ClusterFile.Volume, _ old: VolumeInfo?) -> Bool {
        volume.started ?? (old?.state != .stopped)
    }

    private func planState(_ volume: ClusterFile.Volume, _ old: VolumeInfo?) throws {
        let (name, isRunning) = (volume.name, old?.state == .started)
        guard Self.isStarted(volume, old) != isRunning else { return }
        if isRunning {
            let risk = PendingChange(
                .stop, "clients/\(name)", "the clients of volume \(name) would be disconnected")
            add(
                .stop, .stop, "stop volume \(name)",
                try API.volumeStop(name, body: VolumeStopReq()),
                risks: [risk])
        } else {
            add(
                .start, .start, "start volume \(name)",
                try API.volumeStart(name, body: VolumeStartReq()), needs: [.volume(name)],
                provides: [.started(name)])
        }
    }

    // MARK: New volumes

    private func planCreation(_ volume: ClusterFile.Volume) throws {
        let name = volume.name
        for other in live.volumes where other.formerNames?.contains(name) == true {
            if file.volumes.contains(where: { $0.name == other.name }) { continue }
            throw GD2Error(
                .invalid, "volume \(name) was renamed to \(other.name); correct the file")
        }
        let initial = options(of: volume, nil)
        let keywords = try layout(of: volume)
        var all = keywords + volume.bricks
        if let arbiter = volume.thinArbiter { all.append(arbiter) }
        let arguments = try CreateArguments(all, isSized: volume.sizeBytes != nil)
        var body = VolCreateReq(name: name, arguments, flags: [:])
        // With the options in the same request, an interruption cannot leave the volume open.
        body.options = initial
        if volume.sizeBytes == nil {
            try addBricks(of: volume, to: &body)
        } else {
            try addSize(of: volume, arguments.layout, to: &body)
        }
        var risks: [PendingChange] = []
        if arguments.layout == .distribute {
            plan.notes.append("volume \(name) keeps only one copy of each file")
        } else if arguments.layout.bricksCount == 2, volume.thinArbiter == nil {
            risks = [risk("volume \(name) would be prone to split brain; an arbiter prevents that")]
        }
        let size: String =
            volume.sizeBytes.map { bytes($0) } ?? volume.bricks.count.counted("brick")
        let shape = keywords.isEmpty ? "one copy" : keywords.joined(separator: " ")
        let clients = initial[AccessRules.allowKey] ?? "*"
        add(
            .space, .create, "create volume \(name) (\(size), \(shape), clients: \(clients))",
            API.volumeCreate(body: body), needs: [.nodes, .devices, .clusterOptions],
            provides: [.volume(name)], risks: risks)
    }

    /// Returns the layout as arguments of `volume create`.
    private func layout(of volume: ClusterFile.Volume) throws -> [String] {
        var replica = volume.replica
        if replica == nil, volume.disperse == nil {
            let count = storageNodes.count
            guard count != 2 else {
                throw GD2Error(
                    .invalid, "two nodes have no safe default layout; add a node, or set replica")
            }
            replica = min(count, 3)
        }
        var keywords: [String] = []
        if let replica, replica > 1 { keywords += ["replica", "\(replica)"] }
        if volume.arbiter == 1 { keywords += ["arbiter", "1"] }
        if volume.thinArbiter != nil { keywords += ["thin-arbiter", "1"] }
        if let count = volume.disperse { keywords += ["disperse", "\(count)"] }
        if let count = volume.redundancy { keywords += ["redundancy", "\(count)"] }
        return keywords
    }

    private func addBricks(of volume: ClusterFile.Volume, to body: inout VolCreateReq) throws {
        var sets = body.subvols ?? []
        for index in sets.indices {
            sets[index].bricks = try sets[index].bricks.map {
                BrickReq(peerid: try nodes.resolve($0.peerid), path: $0.path, type: $0.type)
            }
        }
        body.subvols = sets
        body.flags = ["create-brick-dir": true]
        if volume.allowRootDir == true { body.flags?["allow-root-dir"] = true }
    }

    private func addSize(
        of volume: ClusterFile.Volume, _ layout: SubvolumeLayout, to body: inout VolCreateReq
    ) throws {
        // gd2-rest can check this only after the nodes have joined.
        var equipped = Set(live.devices.map(\.peerName))
        for node in file.nodes where !node.devices.isEmpty {
            equipped.insert(try nodes.resolve(node.name))
        }
        guard equipped.count >= layout.bricksCount else {
            throw GD2Error(
                .invalid,
                "this layout needs devices on \(layout.bricksCount.counted("node")), got "
                    + "\(equipped.count); add devices under nodes")
        }
        (body.size, body.distribute) = (volume.sizeBytes, volume.distribute)
        body.deviceTags = volume.tags
        body.limitPeers = try volume.nodes?.map { try nodes.resolve($0) }
        body.snapshotReserveFactor = volume.snapshotReserveFactor
        if !volume.snapshots.isEmpty || volume.snapshotReserveFactor != nil { body.snapshot = true }
        switch layout {
        case .distribute: break
        case .replicate(let copies, let arbiter):
            (body.replica, body.arbiter) = (copies, arbiter ? 1 : 0)
        case .disperse(let bricks, let redundancy):
            (body.disperse, body.disperseRedundancy) = (bricks, redundancy)
        }
    }

    // MARK: Existing volumes

    private func planChanges(_ volume: ClusterFile.Volume, _ old: VolumeInfo) throws {
        try requireLayout(of: volume, old)
        if let size = volume.sizeBytes { try planGrowth(of: old, to: size) }
        let changed = options(of: volume, old)
        guard !changed.isEmpty else { return }
        let before = AccessRules(old.options)
        let after = AccessRules(old.options.merging(changed) { $1 })
        var risks: [PendingChange] = []
        if !after.widerKeys(than: before).isEmpty {
            let text = "volume \(old.name) would admit more clients or users"
            risks.append(PendingChange(.set, "access/\(old.name)", text))
        }
        if before.widerKeys(than: after).contains(where: { $0.hasPrefix("auth.") }) {
            let text = "clients of volume \(old.name) could lose access"
            risks.append(PendingChange(.stop, "clients/\(old.name)", text))
        }
        add(
            .options, .set,
            "change volume \(old.name): \(Self.text(of: changed, from: old.options))",
            try API.volumeOptions(old.id, body: VolOptionReq(options: changed)),
            needs: [.clusterOptions], risks: risks)
    }

    private func requireLayout(of volume: ClusterFile.Volume, _ old: VolumeInfo) throws {
        let advice = "change the layout with glustercli volume first"
        requireSame("replica", volume.replica, old.replicaCount, otherwise: advice)
        requireSame("arbiter", volume.arbiter, old.arbiterCount ?? 0, otherwise: advice)
        requireSame("disperse", volume.disperse, old.disperseCount ?? 0, otherwise: advice)
        requireSame(
            "redundancy", volume.redundancy, old.disperseRedundancyCount ?? 0, otherwise: advice)
        requireSame("distribute", volume.distribute, old.distributeCount, otherwise: advice)
        guard !volume.bricks.isEmpty else { return }
        var listed = volume.bricks
        var actual: [String] = old.listedBricks.map {
            "\(nodes[$0.peerID]?.name ?? $0.host):\($0.path)"
        }
        if let wanted = volume.thinArbiter {
            listed.append(wanted)
            if let arbiter = old.thinArbiter {
                let host: String = nodes[arbiter.peerID ?? ""]?.name ?? arbiter.host
                actual.append("\(host):\(arbiter.path)")
            }
        }
        let specs: [BrickSpec] = try listed.map { try BrickSpec(validating: $0) }
        let wanted: [String] = specs.map { "\(nodes[$0.host]?.name ?? $0.host):\($0.path)" }
        requireSame("bricks", wanted, actual, otherwise: advice)
    }

    private func planGrowth(of old: VolumeInfo, to size: UInt64) throws {
        guard let capacity = old.capacity else {
            return reject(
                "volume \(old.name) is not on devices; list its bricks instead", at: "size")
        }
        guard size > capacity else {
            // gd2-rest rounds the growth of each brick up to a whole MiB.
            guard capacity - size > UInt64(old.listedBricks.count) << 20 else { return }
            return reject(
                "cannot shrink volume \(old.name); set size to at least \(capacity >> 20)M",
                at: "size")
        }
        var body = VolExpandReq(bricks: [])
        body.size = size - capacity
        add(
            .space, .set, "grow volume \(old.name) from \(bytes(capacity)) to \(bytes(size))",
            try API.volumeExpand(old.id, body: body), needs: [.devices], base: old)
    }

    // MARK: Options

    /// Returns the options to set, from the volume's groups, options and clients.
    private func options(of volume: ClusterFile.Volume, _ old: VolumeInfo?) -> [String: String] {
        let actual = old?.options ?? [:]
        var wanted: [String: String] = [:]
        for name in volume.groups {
            let group = live.groups.first { $0.name == name }
            if group == nil {
                let known = live.groups.map(\.name).joined(separator: ", ")
                reject("unknown option group \(name): expected one of \(known)", at: "groups")
            }
            for option in group?.options ?? [] { wanted[option.name] = option.onValue }
        }
        for name in volume.options.keys where !wanted.isEmpty || name.hasSuffix("allow") {
            guard let key = try? Self.table.key(for: name) else { continue }
            wanted[key] = nil
            if key == AccessRules.allowKey {
                reject("use the volume's key \"clients\" instead of \(name)", at: "options")
            }
        }
        var changed = differing(
            wanted.merging(volume.options) { $1 }, from: actual, isGlobal: false)
        if old?.hasQuota != true, !volume.quota.isEmpty { changed[VolumeInfo.quotaStatfsKey] = nil }
        if volume.clients == nil, old != nil { return changed }
        var clients = ["*"]
        if case .only(let list) = volume.clients ?? .only([]) {
            clients = list.isEmpty ? ["none"] : list
        }
        let allowed = Self.clients(in: actual[AccessRules.allowKey] ?? "*")
        let differs = old == nil || Set(clients) != Set(allowed)
        if differs, clients.contains("all") {
            reject("\"all\" in a list would be a host name; use clients: all", at: "clients")
        }
        changed[AccessRules.allowKey] = differs ? clients.joined(separator: ",") : nil
        return changed
    }

    /// Validates the options, and returns those that differ, in their stored form.
    private func differing(
        _ wanted: [String: String], from actual: [String: String], isGlobal: Bool
    )
        -> [String: String]
    {
        var changed: [String: String] = [:]
        for (name, value) in wanted.sorted(by: { $0.key < $1.key }) where actual[name] != value {
            visit(nil, at: ["options", name]) {
                let typed = [name, value, "\(isGlobal)"]
                if storedOptions[typed] == nil {
                    storedOptions[typed] = try Self.validate(name, value, isGlobal: isGlobal)
                }
                guard let stored = storedOptions[typed] else { return }
                guard stored.key == name || wanted[stored.key] == nil else {
                    throw OptionError.twice(key: stored.key)
                }
                if actual[stored.key] != stored.value { changed[stored.key] = stored.value }
            }
        }
        return changed
    }

    private static func validate(_ name: String, _ value: String, isGlobal: Bool) throws
        -> (key: String, value: String)
    {
        do { return try table.validate(name, value, isGlobal: isGlobal) } catch {
            guard case .unsupported(let key, let feature) = error else { throw error }
            throw GD2Error(
                .invalid,
                "cannot set \(key) as an option, because \(feature) has its own settings; use the "
                    + "key quota, the section exports, or glustercli volume bitrot")
        }
    }

    private static func text(of options: [String: String], from old: [String: String]) -> String {
        var parts: [String] = []
        for (key, value) in options.sorted(by: { $0.key < $1.key }) {
            let before: String = old[key].map { Redaction.value($0, named: key) } ?? "unset"
            parts.append("\(key) \(before) -> \(Redaction.value(value, named: key))")
        }
        return parts.joined(separator: "; ")
    }

    // MARK: Quota

    private func planQuota(_ volume: ClusterFile.Volume, _ old: VolumeInfo?) {
        guard !volume.quota.isEmpty else { return }
        let name = volume.name
        visit("quota/\(name)", at: ["quota"]) {
            if old?.hasQuota != true {
                try requireStarted(name)
                add(
                    .quota, .set, "enable quota on volume \(name)", try API.quotaEnable(name),
                    needs: [.started(name)], provides: [.quota(name)])
            } else if live.quota[name] == nil, !Self.isStarted(volume, old) {
                return
            }
            for quota in volume.quota {
                visit("quota/\(name):\(quota.path)", at: [quota.path]) {
                    try planLimit(quota, in: name)
                }
            }
        }
    }

    private func planLimit(_ quota: ClusterFile.Quota, in name: String) throws {
        let old = live.quota[name]?.first { $0.path == quota.path }
        let size: Int64? = quota.sizeBytes.map { Int64(clamping: $0) }
        let objects: Int64? = quota.objects.map { Int64($0) }
        let limit: LimitState? = size == nil ? old?.objectLimit : old?.sizeLimit
        var changed = ChangedKeys()
        changed.compare("bytes", size, old?.sizeLimit?.limit)
        changed.compare("files", objects, old?.objectLimit?.limit)
        changed.compare("soft-limit", quota.softPercent, limit?.softPercent)
        guard !changed.isEmpty else { return }
        var risks: [PendingChange] = []
        let entries: Int64? = old?.files.map { $0 + (old?.directories ?? 0) }
        if Self.blocksWrites(size, was: old?.sizeLimit, used: old?.size)
            || Self.blocksWrites(objects, was: old?.objectLimit, used: entries)
        {
            risks = [risk("writes to \(quota.path) in volume \(name) could fail at the new limit")]
        }
        let body = QuotaLimitReq(
            path: quota.path, size: size.map { "\($0)" }, objects: objects,
            softPercent: quota.softPercent.map { "\($0)%" })
        add(
            .limit, .set, "limit \(quota.path) in volume \(name): \(changed)",
            try API.quotaLimit(name, body: body),
            needs: [.started(name), .quota(name), .directories(volume: name)], risks: risks)
    }

    /// Whether a limit drops to the usage or below. An unknown usage can be that high.
    private static func blocksWrites(_ limit: Int64?, was old: LimitState?, used: Int64?) -> Bool {
        guard let limit, let old, limit < old.limit else { return false }
        return limit <= used ?? .max
    }
}

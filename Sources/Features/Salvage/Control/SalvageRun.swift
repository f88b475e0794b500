import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// A validated `volume recover`. Each volume is attached in its own job, so a repeated command
/// continues with the remaining volumes.
struct SalvageRun: Sendable {
    private static let directoriesMax = 64

    private let core: any VolumeCore
    private let peers: Set<PeerID>
    private let knownDevices: [Device]
    private var newDevices: [Device] = []
    private var volumes: [SalvagedVolume] = []
    private var refused: [String] = []
    private var visibleGroups: Set<String> = []
    private var notes: [String] = []

    init(_ request: VolumeRecoverReq, _ core: any VolumeCore) async throws(GD2Error) {
        let directories = try Self.validate(request)
        try await core.require(.dependents)
        self.core = core
        peers = try await Self.storageNodes(core)
        knownDevices = Array(try await Device.table.all(core).values)
        let found = try await search(directories)
        let stored = try await core.volumes()
        let chosen = try choose(request.volume, from: found, stored)
        var refusals: [GD2Error] = []
        for newest in chosen {
            do throws(GD2Error) {
                let ids: [String] = chosen.filter { $0.name == newest.name }.map { "\($0.volume)" }
                guard ids.count == 1 else {
                    throw GD2Error(
                        .conflict,
                        "several volumes have this name; specify one by ID (\(Self.list(ids)))")
                }
                try await add(
                    newest, found[newest.volume] ?? [], stored.first { $0.id == newest.volume },
                    discardsData: request.discardData == true)
            } catch {
                refused.append("\(newest.name)")
                refusals.append(
                    GD2Error(error.code, "cannot attach volume \(newest.name): \(error.message)"))
            }
        }
        notes = refusals.map(\.message) + notes
        if volumes.isEmpty, let first = refusals.first {
            throw GD2Error(first.code, notes.prefix(10).joined(separator: "\n"))
        }
        notes += volumes.flatMap(\.notes)
        guard volumes.contains(where: \.isNew) else { return }
        notes.append(
            "snapshots, schedules, exports, geo-replication sessions and cluster settings are not "
                + "recovered; see docs/operators/lost-cluster.md")
    }

    var plan: DryRunInfo {
        var changes: [PendingChange] = newDevices.map { device in
            let name = "\(core.peerName(device.peer)):\(device.path)"
            return PendingChange(
                .create, "device/\(name)", "\(name) would be added as a device, with its bricks")
        }
        for salvaged in volumes {
            let volume = salvaged.volume
            let bricks: [String] = volume.topology.allBricks.map { core.name(of: $0) }
            changes.append(
                PendingChange(
                    salvaged.isNew ? .create : .set, "volume/\(volume.name)",
                    "volume \(volume.name) would be attached with bricks "
                        + bricks.joined(separator: ", ")))
            changes += salvaged.losses.map { PendingChange.loss(in: "\(volume.name)", $0) }
        }
        return DryRunInfo(changes: changes, notes: notes)
    }

    func execute(for call: RouteCall) async throws(GD2Error) -> VolumeRecoverInfo {
        for device in newDevices {
            try await core.changingDevices {
                let stored = try await Device.table.all(core)[device.key]
                if let stored, !isAbsent(stored) { return }
                try await Device.table.set(device.key, device, core)
            }
        }
        for salvaged in volumes {
            try await core.attach(salvaged.volume, on: peers, fence: nil, for: call)
        }
        return VolumeRecoverInfo(
            attached: volumes.map { "\($0.volume.name)" }, refused: refused, notes: notes)
    }

    /// A witness need not run gd2-brickd.
    static func storageNodes(_ core: any VolumeCore) async throws(GD2Error) -> Set<PeerID> {
        let witnesses = try await core.peers().values.filter { $0.isWitness }.map(\.id)
        return try await core.allPeers().subtracting(witnesses)
    }

    static func list(_ names: [String]) -> String {
        let more = names.count > 5 ? " and \(names.count - 5) more" : ""
        return names.prefix(5).joined(separator: ", ") + more
    }

    private static func validate(_ request: VolumeRecoverReq) throws(GD2Error) -> [BrickPath] {
        guard request.discardData != true || request.volume != nil else {
            throw GD2Error(.invalid, "--discard-data requires the name or ID of a volume")
        }
        let texts = request.directories ?? []
        guard texts.count <= directoriesMax else {
            throw GD2Error(.invalid, "specify at most \(directoriesMax) directories")
        }
        do { return try texts.map { try BrickPath(validating: $0) } } catch {
            throw GD2Error(.invalid, "cannot search the directory: \(error)")
        }
    }

    /// Every node must respond, because any node may have the newest label.
    private mutating func search(_ directories: [BrickPath]) async throws(GD2Error)
        -> [VolumeID: [LabelledBrick]]
    {
        let refusal = "cannot search the disks of all nodes"
        let visible = await core.query(SalvageCalls.groups, true, on: peers)
        try core.requireAll(visible, or: refusal)
        var counts: [String: Int] = [:]
        for answer in visible.values {
            for group in try answer.get() { counts[group, default: 0] += 1 }
        }
        visibleGroups = Set(counts.keys)
        // Two nodes that mount the same XFS would destroy it.
        let shared: [String] = counts.filter { $0.value > 1 }.keys.sorted()
        notes += shared.map { "volume group \($0) is skipped, because several nodes can access it" }
        let request = BrickSearch(
            directories: directories, groups: Set(counts.keys).subtracting(shared))
        let answers = await core.perform(SalvageCalls.search, request, on: peers)
        try core.requireAll(answers, or: refusal)
        var found: [LabelledBrick] = []
        for (peer, answer) in answers.sorted(by: { $0.key < $1.key }) {
            let (outcome, node) = (try answer.get(), core.peerName(peer))
            found += outcome.bricks
            notes += outcome.problems.map { "on \(node), \($0)" }
        }
        return Dictionary(grouping: found, by: \.volume)
    }

    /// Returns the directory with the newest label of each volume to attach.
    private mutating func choose(
        _ name: String?, from found: [VolumeID: [LabelledBrick]], _ stored: [Volume]
    ) throws(GD2Error) -> [LabelledBrick] {
        func isNamed(_ id: VolumeID, _ own: VolumeName) -> Bool {
            guard let name else { return true }
            return name == "\(own)" || VolumeID(name) == id
        }
        let known = Set(stored.map(\.id))
        var chosen: [LabelledBrick] = []
        for (id, bricks) in found.sorted(by: { $0.key < $1.key }) {
            guard let newest = bricks.max(by: { $0.version < $1.version }),
                isNamed(id, newest.name), !known.contains(id) || bricks.contains(where: \.isAhead)
            else { continue }
            let isDeleted = bricks.contains { $0.isRetired && $0.version == newest.version }
            if isDeleted, VolumeID(name ?? "") != id {
                notes.append(
                    "deleted volume \(newest.name) is skipped; to attach it, run glustercli volume "
                        + "recover \(id) --discard-data")
            } else if !bricks.contains(where: \.isInPlace) {
                notes.append(
                    "volume \(newest.name) is skipped: brick \(newest.brick.path) was not found, "
                        + "but a copy is at \(core.peerName(newest.peer)):\(newest.path)")
            } else {
                chosen.append(newest)
            }
        }
        if let name, chosen.isEmpty, !stored.contains(where: { isNamed($0.id, $0.name) }) {
            let text =
                "cannot find volume \(name.prefix(130)) on the disks; "
                + "\(SalvagedVolume.searchAdvice), or pass --directory"
            throw GD2Error(.notFound, ([text] + notes.prefix(10)).joined(separator: "\n"))
        }
        chosen.sort { $0.name.description < $1.name.description }
        // Stored volumes come first, because only their labels can prove that a disk was replaced.
        let outdated: [LabelledBrick] = chosen.filter { known.contains($0.volume) }
        return outdated + chosen.filter { !known.contains($0.volume) }
    }

    private mutating func add(
        _ newest: LabelledBrick, _ found: [LabelledBrick], _ stored: Volume?, discardsData: Bool
    ) async throws(GD2Error) {
        let core = core
        let label = try await core.send(
            SalvageCalls.label, newest.path, to: newest.peer, or: "cannot read \(newest.path)")
        guard label.isConsistent, label.head.id == newest.volume else {
            throw GD2Error(.conflict, "\(newest.path) has changed during the search; try again")
        }
        var salvaged = try SalvagedVolume(label, found: found, stored: stored) { core.peerName($0) }
        if let loss = salvaged.losses.first, !discardsData {
            throw GD2Error(
                .conflict,
                "\(loss); \(SalvagedVolume.searchAdvice), or run glustercli volume recover "
                    + "\(newest.volume) --discard-data")
        }
        let names = Set(salvaged.volume.allNames)
        if let other = volumes.first(where: { !names.isDisjoint(with: $0.volume.allNames) }) {
            throw GD2Error(.conflict, "volume \(other.volume.name) uses one of its names")
        }
        if stored == nil { _ = try await LimitRecovery.request(for: &salvaged.volume, core) }
        let devices = try assignDevices(of: &salvaged)
        try await core.attach(salvaged.volume, on: peers, fence: nil, for: nil)
        newDevices = devices
        volumes.append(salvaged)
    }

    /// Whether the device's volume group is on no node.
    private func isAbsent(_ device: Device) -> Bool {
        device.group.map { !visibleGroups.contains($0) } ?? false
    }

    /// Returns ``newDevices`` with those that the volume needs.
    private func assignDevices(of salvaged: inout SalvagedVolume) throws(GD2Error) -> [Device] {
        var added = newDevices
        for (position, brick) in salvaged.volume.topology.bricks.enumerated() {
            guard let space = brick.space, let found = salvaged.matches[brick.id] else { continue }
            let own: [Device] = (knownDevices + added).filter { $0.peer == brick.peer }
            let name = "\(core.peerName(brick.peer)):\(space.device)"
            // A disk may have been added again under another name.
            let same: Device? = own.first {
                $0.group == found.group && ($0.group != nil || $0.path == space.device)
            }
            if same == nil {
                // A restored store still lists a disk that was later replaced at the same path.
                let former: Device? = own.last { $0.path == space.device }
                if let former, salvaged.isNew || !isAbsent(former) {
                    throw GD2Error(
                        .conflict, "another disk has been added as device \(name); remove it first")
                }
                guard let kind = Device.Kind(rawValue: space.provisioner),
                    let bytes = found.deviceBytes
                else { throw GD2Error(.unavailable, "cannot read the size of device \(name)") }
                var device = Device(
                    peer: brick.peer, path: space.device, kind: kind, bytes: bytes,
                    group: found.group)
                if let former {
                    (device.tags, device.overcommit) = (former.tags, former.overcommit)
                }
                added.append(device)
            }
            let path = same?.path ?? space.device
            salvaged.volume.topology.bricks[position].space?.device = path
            if let index = added.firstIndex(where: { $0.key == Device.key(brick.peer, path) }) {
                added[index].tags = Set(added[index].tags + (space.tags ?? [])).sorted()
            }
        }
        return added
    }
}

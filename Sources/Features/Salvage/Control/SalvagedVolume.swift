import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Matches a volume's newest label with the bricks that were found. It does no I/O.
struct SalvagedVolume: Sendable {
    /// The definition, with the nodes on which the bricks are now.
    var volume: Volume
    var notes: [String] = []
    /// The risks that need `--discard-data`.
    private(set) var losses: [String] = []
    /// The directory of each current brick that was found.
    private(set) var matches: [BrickID: LabelledBrick] = [:]
    let isNew: Bool
    private let label: BrickLabel
    private let nodeName: @Sendable (PeerID) -> String

    /// `found` has all directories of the volume, including former bricks. `stored` is the outdated
    /// definition in the store, if any.
    init(
        _ label: BrickLabel, found: [LabelledBrick], stored: Volume?,
        nodeName: @escaping @Sendable (PeerID) -> String
    ) throws(GD2Error) {
        self.label = label
        self.nodeName = nodeName
        volume = label.volume
        isNew = stored == nil
        try match(found)
        for set in label.topology.subvolumes { try check(set, found) }
        try assignNodes(found)
        // The labels of this cluster must outrank those of the lost one.
        volume.head.generation += 1
        if let stored { keepSettings(of: stored) } else { requireSettings(found) }
        if volume.head.tasks?[MigrationCalls.task]?.isStopped == false {
            volume.head.tasks?[MigrationCalls.task]?.isStopped = true
            notes.append("repeat any unfinished rebalance or remove-brick of \(volume.name)")
        }
    }

    private func place(_ found: LabelledBrick) -> String { "\(nodeName(found.peer)):\(found.path)" }

    private mutating func match(_ found: [LabelledBrick]) throws(GD2Error) {
        let current = Set(label.topology.allBricks.map(\.id))
        for entry in found where entry.isInPlace {
            guard current.contains(entry.brick.id) else {
                notes.append("\(place(entry)) is a former brick of \(volume.name), and is not used")
                continue
            }
            if let twin = matches[entry.brick.id] {
                throw GD2Error(
                    .conflict,
                    "\(place(twin)) and \(place(entry)) are copies of the same brick; unmount the "
                        + "outdated copy")
            }
            matches[entry.brick.id] = entry
            guard entry.isRetired else { continue }
            losses.append(
                "brick \(place(entry)) was deleted or removed, so its files may be outdated")
        }
    }

    /// `reset-brick` keeps a brick's ID but increments `startRequests`, as does a forced start. A
    /// directory that missed the increment may be the old disk, which no pending heal accuses.
    private mutating func check(_ set: ArraySlice<Brick>, _ found: [LabelledBrick]) throws(GD2Error)
    {
        let needed = Int(label.topology.layout.sizeFactor)
        let (starts, held) = (label.head.startRequests, label.head.resetting ?? [])
        let present: [LabelledBrick] = set.compactMap { matches[$0.id] }
        let sources: [LabelledBrick] = present.filter { !$0.brick.isArbiter }
        guard sources.count >= needed else {
            let causes: [String] = set.filter { matches[$0.id] == nil }.map { absence($0, found) }
            throw GD2Error(
                .conflict, causes.prefix(3).joined(separator: ", ") + "; " + Self.searchAdvice)
        }
        let complete: Int = sources.count(where: {
            $0.startRequests == starts && !$0.isUnfilled && !held.contains($0.brick.index)
        })
        for entry in present where entry.startRequests != starts {
            let doubt = "brick \(place(entry)) may be on a disk that was replaced"
            guard complete >= needed else {
                losses.append("\(doubt), so its files may be outdated")
                continue
            }
            hold(entry.brick)
            notes.append(
                "\(doubt), and stays stopped; mount the current disk, then run glustercli volume "
                    + "reset-brick \(volume.name) \(place(entry)) commit")
        }
    }

    static let searchAdvice = "join all nodes and mount their current disks at the old paths"

    private func absence(_ brick: Brick, _ found: [LabelledBrick]) -> String {
        let old = "\(label.nodeNames[brick.peer] ?? brick.peer.description):\(brick.path)"
        let copy = found.first { $0.brick.id == brick.id }
        return "brick \(old) was not found" + (copy.map { " (a copy is at \(place($0)))" } ?? "")
    }

    private mutating func hold(_ brick: Brick) {
        let held: [Int] = volume.head.resetting ?? []
        if !held.contains(brick.index) { volume.head.resetting = held + [brick.index] }
    }

    private mutating func assignNodes(_ found: [LabelledBrick]) throws(GD2Error) {
        for (position, brick) in label.topology.bricks.enumerated() {
            let assigned = try assign(brick, found)
            volume.topology.bricks[position] = assigned
        }
        guard let arbiter = label.topology.thinArbiter?.brick else { return }
        let assigned = try assign(arbiter, found)
        volume.topology.thinArbiter = .brick(assigned)
    }

    /// A missing brick gets a placeholder path, because a former brick may be at its own path.
    private mutating func assign(_ brick: Brick, _ found: [LabelledBrick]) throws(GD2Error) -> Brick
    {
        var assigned = brick
        if let entry = matches[brick.id] {
            assigned.peer = entry.peer
            return assigned
        }
        guard let host = matches.values.map(\.peer).min(),
            let path = try? BrickPath(validating: "/gd2-missing/\(brick.id)")
        else { throw GD2Error(.internal, "cannot create a placeholder for brick \(brick.path)") }
        assigned.peer = host
        assigned.path = path
        assigned.space = nil
        hold(brick)
        losses.append("\(absence(brick, found)), and may have newer files or a newer brick list")
        notes.append(
            "to replace the missing brick, run glustercli volume replace-brick \(volume.name) "
                + "\(nodeName(host)):\(path) NODE:PATH")
        return assigned
    }

    /// Keeps what the label omits, and the names that the store has reserved.
    private mutating func keepSettings(of stored: Volume) {
        volume.head.name = stored.name
        volume.head.formerNames = stored.head.formerNames
        volume.head.credentials = stored.head.credentials
        volume.head.metadata = stored.head.metadata.merging(label.head.metadata) { $1 }
        let tasks = (stored.head.tasks ?? [:]).merging(label.head.tasks ?? [:]) { $1 }
        volume.head.tasks = tasks.isEmpty ? nil : tasks
        // The bricks that refused to start must retry.
        volume.head.startRequests = max(label.head.startRequests, stored.head.startRequests) + 1
        for key in label.secretOptions { volume.options[key] = stored.options[key] }
        let kept = Set(label.topology.allBricks.map(\.id))
        for brick in stored.topology.allBricks where !kept.contains(brick.id) {
            losses.append(
                "former brick \(nodeName(brick.peer)):\(brick.path) would leave the volume, with "
                    + "any files written to it since the store (etcd) was restored")
        }
    }

    /// Without its networks, a started volume would accept clients that it used to refuse.
    private mutating func requireSettings(_ found: [LabelledBrick]) {
        let missing = Set(found.flatMap(\.missingNetworks)).intersection(label.networks)
        var steps: [String] = missing.sorted().map { "create network \($0)" }
        steps += label.secretOptions.map { "set option \($0)" }
        guard !steps.isEmpty else { return }
        if volume.head.state == .started { volume.head.state = .stopped }
        notes.append(
            "volume \(volume.name) stays stopped; \(steps.joined(separator: ", ")), then run "
                + "glustercli volume start \(volume.name)")
    }
}

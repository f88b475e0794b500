import GlusterModel
import RESTAPI
import Volgen
import VolumeData

/// A brick of a started volume, as ``BrickSurvey`` found it.
struct SurveyedBrick: Hashable, Sendable {
    /// Each case but `online` carries the reason.
    enum State: Hashable, Sendable {
        case online
        case offline(String)
        /// The node fails gd2-store's probes, so the brick counts as down.
        case unreachable(String)
        /// The node is up, but did not report the brick's state.
        case unknown(String)
    }

    var brick: Brick
    /// The name of the brick's node.
    var node: String
    var state = State.online
    var vitals: BrickVitals?
    /// True if the node's version does not report usage.
    var isOnOlderNode = false

    init(_ brick: Brick, node: String) {
        self.brick = brick
        self.node = node
    }

    var name: String { "\(node):\(brick.path)" }

    var isDown: Bool {
        switch state {
        case .offline, .unreachable: true
        case .online, .unknown: false
        }
    }

    var hasAnswered: Bool {
        switch state {
        case .online, .offline: true
        case .unreachable, .unknown: false
        }
    }
}

/// A volume and the state of its bricks. Its health and capacity are pure functions of them.
struct SurveyedVolume: Sendable {
    static let unknown = "unknown"
    /// The findings that affect a volume's condition although its bricks are online.
    private static let effects: [String: VolumeHealth.State] = [
        "VOLUME_UNREACHABLE": .unavailable, "ROOT_INACCESSIBLE": .unavailable,
        "SPLIT_BRAIN": .degraded, "FILES_CORRUPTED": .degraded,
    ]

    var volume: Volume
    /// In topology order, with the thin arbiter last. Empty unless the volume is started.
    var bricks: [SurveyedBrick]
    /// True if the last rebalance is failing, or left files or directories behind. Set only if the
    /// sets are uneven.
    var hasFailedRebalance = false

    var sets: [ArraySlice<SurveyedBrick>] {
        bricks.isEmpty
            ? []
            : volume.topology.subvolumes.indices.map { number in
                let size = volume.topology.layout.bricksCount
                return bricks.dropFirst(number * size).prefix(size)
            }
    }

    func isUnfilled(_ found: SurveyedBrick) -> Bool {
        volume.head.unhealed?.contains(found.brick.index) == true
            || found.vitals?.heal?.count.isUnfilled == true
    }

    /// The bricks of a set usually list the same entries, so this is the highest count. While a
    /// brick of a dispersed set is offline, even the most recent writes need healing.
    func backlog(of set: ArraySlice<SurveyedBrick>) -> Int {
        let countsRecent = set.contains { $0.state != .online }
        return set.compactMap { $0.vitals?.heal?.count }
            .map { (countsRecent ? $0.withRecent : nil) ?? $0.entries }.max() ?? 0
    }

    /// The online bricks whose disks were not read.
    var unread: [SurveyedBrick] {
        sets.joined().filter { found in
            found.state == .online
                && (found.vitals?.space == nil && !found.isOnOlderNode
                    || found.vitals?.heal == nil && volume.topology.layout.isHealed)
        }
    }

    /// `codes` are those of the volume's findings, and `unchecked` those of its open problems that
    /// could not be checked again.
    func info(codes: Set<String>, unchecked: Set<String> = [], now: Int64) -> VolumeHealthInfo {
        var info = VolumeHealthInfo(
            id: "\(volume.id)", name: "\(volume.name)", state: "\(volume.head.state)")
        guard !bricks.isEmpty else { return info }
        let state = max(self.state, codes.compactMap { Self.effects[$0] }.max() ?? .healthy)
        let mayBeAffected = unchecked.contains { Self.effects[$0] != nil }
        let isCertain = !mayBeAffected && unread.isEmpty && bricks.allSatisfy(\.hasAnswered)
        info.condition = state == .healthy && !isCertain ? Self.unknown : state.rawValue
        info.toleratedFailures = state == .unavailable ? 0 : toleratedFailures
        let capacity = VolumeCapacity(of: self)
        (info.size, info.fullAt) = (capacity?.size, capacity?.secondsLeft.map { now + $0 })
        return info
    }

    private var state: VolumeHealth.State {
        let state = health(without: bricks.filter(\.isDown)).state
        guard state != .unavailable else { return state }
        let full = bricks.filter { SpaceHealth.rejectsWrites($0, of: volume) }
        if volume.options["features.read-only"] == "on"
            || !full.isEmpty
                && health(without: full + bricks.filter(\.isDown)).state == .unavailable
        {
            return .readOnly
        }
        return !full.isEmpty || sets.contains { backlog(of: $0) > 0 } ? .degraded : state
    }

    /// Counts only the bricks that are known to be online, readable and complete.
    private var toleratedFailures: Int {
        let unread = Set(unread.map(\.brick.id))
        let isDoubtful = { (found: SurveyedBrick) in
            found.state != .online || isUnfilled(found) || unread.contains(found.brick.id)
        }
        // The brick that missed the writes is the one that lists the fewest entries.
        let outdated = sets.filter { backlog(of: $0) > 0 && !$0.contains(where: isDoubtful) }
            .compactMap { set in
                set.min {
                    $0.vitals?.heal?.count.entries ?? 0 < $1.vitals?.heal?.count.entries ?? 0
                }
            }
        return health(without: bricks.filter(isDoubtful) + outdated).toleratedFailures
    }

    private func health(without missing: [SurveyedBrick]) -> VolumeHealth {
        let down = Set(missing.map(\.brick.id))
        let healing = Set(bricks.filter(isUnfilled).map(\.brick.id))
        return VolumeHealth(of: volume) { brick in
            down.contains(brick.id) ? .down : healing.contains(brick.id) ? .healing : .current
        }
    }
}

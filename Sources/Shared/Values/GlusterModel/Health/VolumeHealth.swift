/// Whether clients can use a started volume, and how many more failures it can tolerate.
public struct VolumeHealth: Hashable, Sendable {
    /// Ordered from best to worst. Scripts rely on the raw values.
    public enum State: String, Comparable, CaseIterable, Sendable {
        case healthy
        /// All files are usable, but some have fewer replicas or fragments than the layout has.
        case degraded
        /// Writes fail for some or all files.
        case readOnly = "read-only"
        /// Reads fail for some or all files.
        case unavailable

        public static func < (left: State, right: State) -> Bool {
            allCases.prefix { $0 != right }.contains(left)
        }
    }

    public enum BrickState: Hashable, Sendable {
        /// Online, with all files of its set.
        case current
        /// Online, but still healing. It counts towards quorum, but not as a copy.
        case healing
        /// Offline or unreachable.
        case down
    }

    public var state: State
    /// The number of nodes that can still fail, in the worst case, before a file is unavailable.
    public var toleratedFailures: Int

    /// `state` is also called for a thin arbiter in the cluster. An external one counts as online.
    public init(of volume: Volume, state: (Brick) -> BrickState) {
        (self.state, toleratedFailures) = (.healthy, .max)
        let arbiter = volume.topology.thinArbiter?.brick
        for bricks in volume.topology.subvolumes {
            let members = Array(bricks) + (arbiter.map { [$0] } ?? [])
            let states = Dictionary(members.map { ($0.id, state($0)) }) { first, _ in first }
            let set = SetAvailability(volume, bricks, states: states)
            guard set.isAvailable(without: []) else {
                (self.state, toleratedFailures) = (.unavailable, 0)
                return
            }
            if states.values.contains(where: { $0 != .current }) { self.state = .degraded }
            toleratedFailures = min(toleratedFailures, set.toleratedFailures)
        }
        if toleratedFailures == .max { toleratedFailures = 0 }
    }
}

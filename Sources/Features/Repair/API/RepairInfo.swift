public import RESTAPI

/// The settings of automatic repair.
public struct RepairConfig: Hashable, Sendable, Codable {
    /// Seconds that a failure must last before its bricks are rebuilt: 10 seconds to 30 days.
    public var afterSeconds: Int
    /// Maximum number of rebuilt bricks that heal at the same time: 1 to 64, default 2.
    public var atOnce: Int?

    public init(afterSeconds: Int, atOnce: Int? = nil) {
        self.afterSeconds = afterSeconds
        self.atOnce = atOnce
    }

    enum CodingKeys: String, CodingKey {
        case afterSeconds = "after-seconds"
        case atOnce = "at-once"
    }
}

/// The state of automatic repair.
public struct RepairInfo: Hashable, Sendable, Codable {
    /// State of automatic repair. `idle` means that nothing has failed, and `waiting` that no
    /// rebuild has started yet. A `stopped` repair resumes when the cause is gone.
    public enum State: String, Sendable, Codable, CaseIterable {
        case disabled
        case idle, waiting, rebuilding, stopped
    }

    /// State of automatic repair.
    public var state: State
    /// The settings. Absent if repair is disabled.
    public var config: RepairConfig?
    /// Name of the node that runs the repair. Absent if nothing has failed.
    public var node: String?
    /// Why repair has stopped. Absent in other states.
    public var reason: String?
    /// What to do about `reason`.
    public var next: String?
    /// The suggested command for `next`.
    public var command: String?
    /// Up to 100 failed nodes and devices that still have bricks.
    public var failures: [RepairFailure] = []
    /// The bricks that were replaced, and whose replacements are healing.
    public var rebuilding: [RebuildInfo] = []

    public init(state: State) { self.state = state }
}

/// A node that is down, or a device that has failed.
public struct RepairFailure: Hashable, Sendable, Codable {
    /// Name of the node, or `NODE:DEVICE`.
    public var name: String
    /// What is wrong.
    public var cause: String
    /// Number of its bricks that have not been replaced.
    public var bricks: Int
    /// Seconds until its bricks may be rebuilt, or 0 if the delay has expired.
    public var secondsLeft: Int

    public init(name: String, cause: String, bricks: Int, secondsLeft: Int) {
        self.name = name
        self.cause = cause
        self.bricks = bricks
        self.secondsLeft = secondsLeft
    }

    enum CodingKeys: String, CodingKey {
        case name, cause, bricks
        case secondsLeft = "seconds-left"
    }
}

/// The rebuild of a brick that is on a failed node or device.
public struct RebuildInfo: Hashable, Sendable, Codable {
    /// Name of the brick's volume.
    public var volume: String
    /// The failed brick, as `NODE:PATH`.
    public var brick: String
    /// The device for the new brick, as `NODE:DEVICE`. Absent if no device can be chosen.
    public var to: String?
    /// Why the brick cannot be rebuilt automatically. Absent if it can.
    public var blocker: String?

    public init(volume: String, brick: String, to: String?, blocker: String? = nil) {
        self.volume = volume
        self.brick = brick
        self.to = to
        self.blocker = blocker
    }
}

/// What automatic repair would do if the current failures lasted.
public struct RepairPlanInfo: Hashable, Sendable, Codable {
    /// The cluster-wide condition that blocks all rebuilds. Absent if there is none.
    public var blocker: String?
    /// The bricks on failed nodes and devices, in the order in which they would be rebuilt.
    public var bricks: [RebuildInfo]
    /// What the rebuilds would delete from the trash. Absent if they would delete nothing.
    public var losses: [PendingChange]?

    public init(blocker: String?, bricks: [RebuildInfo]) {
        self.blocker = blocker
        self.bricks = bricks
    }
}

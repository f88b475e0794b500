import Formats
import GlusterModel

/// Why a brick is not rebuilt automatically, and what the administrator can do.
struct RebuildBlocker: Hashable, Sendable, Codable {
    enum Kind: String, Sendable, Codable {
        /// The rest of the set does not have all files.
        case noCopy
        case noSpace
        /// The rebuild needs a decision or a command from an administrator.
        case manual
        /// A node cannot be fenced safely.
        case fence
        case tooManyFailures
        case maintenance
        /// `replace-brick` rejected the request.
        case refused
    }

    var kind: Kind
    var reason: String
    var next: String
    var command: String

    private init(_ kind: Kind, _ reason: String, next: String, command: String) {
        (self.kind, self.reason, self.next) = (kind, reason, next)
        self.command = "glustercli " + command
    }

    // MARK: The whole cluster

    static let rollout = Self(
        .maintenance, "a GlusterFS upgrade (rollout) is in progress",
        next: "wait for the rollout to finish, or stop it",
        command: "rollout stop")

    static func maintenance(of node: String) -> Self {
        Self(
            .maintenance, "node \(node) is in maintenance",
            next: "end the maintenance when the node is ready",
            command: "peer maintenance exit \(node.shellWord)")
    }

    static func tooManyNodes(_ count: Int, of total: Int) -> Self {
        Self(
            .tooManyFailures, "too many failures at once (\(count) of \(total) nodes are down)",
            next: "find out which nodes are down, then check their power and network",
            command: "peer status")
    }

    static func tooManyDevices(_ count: Int, of total: Int) -> Self {
        Self(
            .tooManyFailures,
            "too many failures at once (\(count) of \(total) devices have failed)",
            next: "check the disk controllers and mounts, or replace the devices manually",
            command: "device list")
    }

    // MARK: One brick

    static func notStarted(_ volume: VolumeName) -> Self {
        Self(
            .manual, "volume \(volume) is not started", next: "start the volume",
            command: "volume start \(volume)")
    }

    static func healDisabled(_ volume: VolumeName) -> Self {
        Self(
            .manual, "self-heal is disabled on volume \(volume)", next: "enable self-heal",
            command: "volume heal \(volume) enable")
    }

    static func noRedundancy(_ volume: VolumeName) -> Self {
        Self(
            .noCopy, "volume \(volume) has no redundancy",
            next: "check which brick is offline, then bring its node or disk back online "
                + "or restore the files from a backup",
            command: "volume status \(volume)")
    }

    static func noCopy(_ volume: VolumeName) -> Self {
        Self(
            .noCopy,
            "a replica set or disperse set of volume \(volume) has too few up-to-date bricks "
                + "online to rebuild from",
            next: "check which bricks are offline, then bring their nodes or disks back online",
            command: "volume status \(volume)")
    }

    static func notOnDevice(_ volume: VolumeName) -> Self {
        Self(
            .manual, "a failed brick of volume \(volume) is not on a device that gd2 manages",
            next: "check which brick is offline, then replace it manually",
            command: "volume status \(volume)")
    }

    static func unconfirmedWrites(_ volume: VolumeName) -> Self {
        Self(
            .manual,
            "volume \(volume) accepts writes even when only one replica is online, "
                + "so a failed brick may have the only copy of some changes",
            next: "bring the failed brick back online. If its disk is dead, use glustercli "
                + "device evacuate NODE DEVICE --failed, which loses any changes that exist only "
                + "on that disk. To find the brick, run",
            command: "volume status \(volume)")
    }

    /// `state` completes the sentence, such as "is offline".
    static func otherBrick(_ name: String, _ state: String, _ volume: VolumeName) -> Self {
        Self(
            .manual,
            "a failed brick of volume \(volume) cannot be rebuilt automatically "
                + "because its replica \(name) \(state)",
            next: "check for offline bricks, bring them back online and wait for them to heal",
            command: "volume status \(volume)")
    }

    static func noSpace(_ reason: String) -> Self {
        Self(
            .noSpace, reason,
            next: "check the free space on the devices, then add or enable a device, or delete "
                + "unused volumes",
            command: "device list")
    }

    static func severalFences(_ nodes: [String]) -> Self {
        Self(
            .fence,
            "several nodes that host the same volume are down (\(nodes.joined(separator: ", "))), "
                + "but automatic repair can handle only one failed node per volume",
            next: "bring the nodes back online. If they are lost, power them off, then rebuild "
                + "their bricks with glustercli device evacuate NODE, adding one --fence option "
                + "for each lost node. To see which nodes are down, run",
            command: "peer status")
    }

    /// `evidence` follows the node's name, such as "still responds at 10.0.0.3".
    static func mayBeRunning(_ node: String, _ evidence: String) -> Self {
        Self(
            .fence,
            "node \(node) seems to have failed but \(evidence), "
                + "so its bricks may be serving clients",
            next: "check that gd2 is running and reachable on \(node), or power the node off",
            command: "peer show \(node.shellWord)")
    }

    static func refused(_ message: String) -> Self {
        Self(
            .refused, message,
            next: "check what is blocking the rebuild, and fix it (gd2 retries within 5 minutes)",
            command: "repair plan")
    }
}

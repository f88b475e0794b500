import Feature
import Formats
import GlusterModel
import RESTAPI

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

    /// A failed node or device, and the commands that deal with it.
    struct Part {
        var node: String
        /// Nil if the whole node is down.
        var device: String?

        /// Introduces ``replacement``.
        fileprivate var advice: String {
            guard let device else {
                return "If \(node) is lost, set up its replacement under the same name, run "
                    + "glustercli peer pair there to get a code, then run"
            }
            return "If the disk is dead, put a new disk at \(node):\(device), then run"
        }

        fileprivate var replacement: Remedy {
            let name = node.shellWord
            guard let device else {
                return Remedy(command: "glustercli peer replace \(name) \(name) --code CODE")
            }
            return .moveBricks(on: node, with: "device replace \(name) \(device.shellWord)")
        }

        fileprivate var evacuation: String {
            "device evacuate \(node.shellWord) "
                + (device?.shellWord ?? "--fence \(node.shellWord)")
        }
    }

    var kind: Kind
    var reason: String
    var next: String
    var command: String
    /// Stored from schema 5 on.
    var fix: FixInfo?

    private init(
        _ kind: Kind, _ reason: String, next: String, command: String,
        program: String = "glustercli"
    ) {
        (self.kind, self.reason, self.next) = (kind, reason, next)
        self.command = "\(program) \(command)"
    }

    private init(_ kind: Kind, _ reason: String, next: String, remedy: Remedy) {
        (self.kind, self.reason, self.next) = (kind, reason, next)
        command = remedy.command
        fix = remedy.fix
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
            remedy: .endMaintenance(of: node))
    }

    static func tooManyNodes(_ count: Int, of total: Int, first: Part) -> Self {
        Self(
            .tooManyFailures, "too many failures at once (\(count) of \(total) nodes are down)",
            next: "check the power and network of the nodes. " + first.advice,
            remedy: first.replacement)
    }

    static func tooManyDevices(_ count: Int, of total: Int, first: Part) -> Self {
        Self(
            .tooManyFailures,
            "too many failures at once (\(count) of \(total) devices have failed)",
            next: "check the disk controllers and mounts. " + first.advice,
            remedy: first.replacement)
    }

    // MARK: One brick

    static func notStarted(_ volume: VolumeName) -> Self {
        Self(
            .manual, "volume \(volume) is not started", next: "start the volume",
            remedy: .startVolume("\(volume)"))
    }

    static func healDisabled(_ volume: VolumeName) -> Self {
        Self(
            .manual, "self-heal is disabled on volume \(volume)", next: "enable self-heal",
            command: "volume heal \(volume) enable")
    }

    static func noRedundancy(_ volume: VolumeName) -> Self {
        Self(
            .noCopy, "volume \(volume) has no redundancy",
            next: "restore the files from a backup, or bring the failed node or disk back online "
                + "and start its brick",
            remedy: .startBricks(of: "\(volume)"))
    }

    static func noCopy(_ volume: VolumeName) -> Self {
        Self(
            .noCopy,
            "a replica set or disperse set of volume \(volume) has too few up-to-date bricks "
                + "online to rebuild from",
            next: "bring the failed nodes or disks back online, then start their bricks",
            remedy: .startBricks(of: "\(volume)"))
    }

    static func notOnDevice(_ volume: VolumeName, _ part: Part) -> Self {
        Self(
            .manual, "a failed brick of volume \(volume) is not on a device that gd2 manages",
            next: "bring the node back online. " + part.advice, remedy: part.replacement)
    }

    static func unconfirmedWrites(_ volume: VolumeName, _ part: Part) -> Self {
        Self(
            .manual,
            "volume \(volume) accepts writes even when only one replica is online, "
                + "so a failed brick may have the only copy of some changes",
            next: "bring the failed brick back online. If its disk is dead, rebuild the brick, "
                + "which loses any changes that exist only on that disk",
            remedy: .moveBricks(on: part.node, with: part.evacuation + " --failed"))
    }

    static func otherBrick(_ name: String, isOffline: Bool, _ volume: VolumeName) -> Self {
        let reason =
            "a failed brick of volume \(volume) cannot be rebuilt automatically "
            + "because its replica \(name)"
        guard isOffline else {
            return Self(
                .manual, "\(reason) may still be healing",
                next: "start a heal, and wait for it to finish", remedy: .heal("\(volume)"))
        }
        return Self(
            .manual, "\(reason) is offline",
            next: "bring the replica's node or disk back online, then start its brick",
            remedy: .startBricks(of: "\(volume)"))
    }

    static func noSpace(_ reason: String, _ part: Part) -> Self {
        Self(
            .noSpace, reason,
            next: "add or enable a suitable device, or delete unused volumes. " + part.advice,
            remedy: part.replacement)
    }

    static func severalFences(_ nodes: [String]) -> Self {
        let fences: String = nodes.map { " --fence \($0.shellWord)" }.joined()
        return Self(
            .fence,
            "several nodes that host the same volume are down (\(nodes.joined(separator: ", "))), "
                + "but automatic repair can handle only one failed node per volume",
            next: "bring the nodes back online. If they are lost, power them off, then rebuild "
                + "the bricks of each node, starting with",
            remedy: .moveBricks(
                on: nodes[0], with: "device evacuate \(nodes[0].shellWord)\(fences)"))
    }

    /// `evidence` follows the node's name, such as "still responds at 10.0.0.3".
    static func mayBeRunning(_ node: String, _ evidence: String) -> Self {
        Self(
            .fence,
            "node \(node) seems to have failed but \(evidence), "
                + "so its bricks may be serving clients",
            next: "power the node off, or check its cluster network and run this on \(node)",
            command: "start gd2.target", program: "systemctl")
    }

    static func refused(_ message: String) -> Self {
        Self(
            .refused, message,
            next: "check what is blocking the rebuild, and fix it (gd2 retries within 5 minutes)",
            command: "repair plan")
    }
}

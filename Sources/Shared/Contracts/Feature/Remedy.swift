import Formats
public import RESTAPI

/// The next step after a finding: a command for people, and the same change as data for programs.
/// Add a new action to the web page's overview/fixes.js and to docs/operators/web.md.
public struct Remedy: Hashable, Sendable {
    public let command: String
    public let fix: FixInfo?

    /// A complete command line that has no action, such as one that only shows details.
    public init(command: String) {
        self.command = command
        fix = nil
    }

    private init(action: String, _ arguments: [String: String], _ subcommand: String) {
        command = "glustercli \(subcommand)"
        fix = FixInfo(action: action, arguments: arguments)
    }

    public static let addNode = Remedy(action: "add-node", [:], "peer token create")
    public static let saveStore = Remedy(action: "save-store", [:], "cluster snapshot create")

    public static func endMaintenance(of node: String) -> Remedy {
        Remedy(action: "end-maintenance", ["node": node], "peer maintenance exit \(node.shellWord)")
    }

    public static func startVolume(_ volume: String) -> Remedy {
        Remedy(action: "start-volume", ["volume": volume], "volume start \(volume)")
    }

    public static func startBricks(of volume: String) -> Remedy {
        Remedy(action: "start-bricks", ["volume": volume], "volume start \(volume) force")
    }

    public static func restartBricks(of volume: String) -> Remedy {
        Remedy(action: "restart-bricks", ["volume": volume], "volume restart-bricks \(volume)")
    }

    public static func heal(_ volume: String) -> Remedy {
        Remedy(action: "heal", ["volume": volume], "volume heal \(volume)")
    }

    public static func rebalance(_ volume: String) -> Remedy {
        Remedy(action: "rebalance", ["volume": volume], "volume rebalance \(volume) start")
    }

    /// `size` has a unit, such as `50G`.
    public static func grow(_ volume: String, by size: String) -> Remedy {
        Remedy(action: "grow", ["volume": volume, "size": size], "volume grow \(volume) \(size)")
    }

    public static func setOption(_ option: String, to value: String, of volume: String) -> Remedy {
        Remedy(
            action: "set-option", ["volume": volume, "option": option, "value": value],
            "volume set \(volume) \(option) \(value.shellWord)")
    }

    /// `brick` is `NODE:/PATH`.
    public static func resetBrick(_ brick: String, of volume: String, createsDirectory: Bool)
        -> Remedy
    {
        let flag = createsDirectory ? " --create-brick-dir" : ""
        return Remedy(
            action: "reset-brick",
            ["volume": volume, "brick": brick, "create-brick-dir": "\(createsDirectory)"],
            "volume reset-brick \(volume) \(brick.shellWord) commit\(flag)")
    }

    public static func replaceBrick(_ brick: String, of volume: String) -> Remedy {
        Remedy(
            action: "replace-brick", ["volume": volume, "brick": brick],
            "volume replace-brick \(volume) \(brick.shellWord) NODE:/PATH")
    }

    /// `example` is a policy and a file, quoted for the shell.
    public static func resolveSplitBrain(in volume: String, example: String) -> Remedy {
        Remedy(
            action: "resolve-split-brain", ["volume": volume],
            "volume heal \(volume) split-brain \(example)")
    }

    public static func takeSnapshot(_ name: String, of volume: String) -> Remedy {
        Remedy(
            action: "take-snapshot", ["volume": volume, "name": name],
            "snapshot create \(name) \(volume) --timestamp")
    }

    /// `subcommand` replaces, removes or evacuates devices of the node.
    public static func moveBricks(on node: String, with subcommand: String) -> Remedy {
        Remedy(action: "move-bricks", ["node": node], subcommand)
    }

    public static func emptyTrash(ofVolumeID id: String) -> Remedy {
        Remedy(action: "empty-trash", ["volume-id": id], "trash empty \(id)")
    }
}

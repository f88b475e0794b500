import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct DeviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "device", abstract: "Manage the disks on which gd2 makes bricks.",
        discussion: """
            Example:
              glustercli device add h1 /dev/sdb
              glustercli device list
              glustercli volume create gv1 --size 100G replica 3
            """,
        subcommands: [
            DeviceAdd.self, DeviceList.self, DeviceShow.self, DeviceEdit.self, DeviceEvacuate.self,
            DeviceRemove.self, DeviceReplace.self, DeviceBalance.self, DeviceMoves.self,
            CapacityLimitCommand.self,
        ])

    /// Lists a node's devices, or one of them.
    static func list(_ node: String, _ device: String?) throws -> APIRequest<[DeviceInfo]> {
        guard let device, device.contains(where: { $0 != "/" }) else {
            return try API.devicesInPeer(node)
        }
        return try API.deviceInfo(node, device)
    }
}

/// One device of a node.
struct DeviceArguments: ParsableArguments {
    @Argument(help: "The node's name, address or id.", completion: .peers) var node: String
    @Argument(help: "The device's path.") var device: String

    func validate() throws {
        guard !node.isEmpty, device.hasPrefix("/"), device.contains(where: { $0 != "/" }) else {
            throw ValidationError("give a node, and the absolute path of a disk or folder")
        }
    }
}

/// What can be said of a device when it is added, and later.
struct DeviceSettings: ParsableArguments {
    @Option(help: ArgumentHelp("Its tags, such as ssd,rack1.", valueName: "list")) var tags: String?
    @Option(help: ArgumentHelp("Its bricks may have so many times its size.", valueName: "factor"))
    var overcommit: Double?

    var tagList: [String]? { tags?.split { $0 == "," || $0.isWhitespace }.map(String.init) }

    func validate() throws {
        guard overcommit?.isFinite != false else {
            throw ValidationError("--overcommit must be a number such as 1.5")
        }
    }
}

struct DeviceList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List devices, and how full they are.",
        discussion: """
            Example: glustercli device list h1
            FREE is what new bricks may hold. FULL is what is really written, snapshots included.
            """, aliases: ["info"])
    @OptionGroup var common: CommonOptions
    @Argument(help: "Only those of this node.", completion: .peers) var node: String?

    func run() async throws {
        try await running {
            let request = try node.map { try API.devicesInPeer($0) } ?? API.devicesList()
            let all = try await common.client.get(request)
            try render(all, as: common.output, names: all.map(\.name)) {
                all.isEmpty
                    ? "there are no devices: see glustercli device add --help\n"
                    : DeviceText.table(all)
            }
        }
    }
}

struct DeviceShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a device, and the bricks on it.",
        discussion: "Example: glustercli device show h1 /dev/sdb")
    @OptionGroup var common: CommonOptions
    @OptionGroup var named: DeviceArguments

    func run() async throws {
        try await running {
            for device in try await common.client.get(API.deviceInfo(named.node, named.device)) {
                try render(device, as: common.output, names: [device.name]) {
                    DeviceText.details(device)
                }
            }
        }
    }
}

struct DeviceEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit", abstract: "Change the state, tags or overcommitment of a device.",
        discussion: """
            Example:
              glustercli device edit h1 /dev/sdb --state disabled
              glustercli device edit h1 /dev/sdb --tags ssd --overcommit 1.5
            Only enabled devices get new bricks. Enabling a device ends its evacuation.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var named: DeviceArguments
    @OptionGroup var settings: DeviceSettings
    @Option(help: "enabled, disabled or failed.") var state: String?

    func run() async throws {
        try await running {
            var request = DeviceEditReq()
            (request.state, request.tags, request.overcommit) = (
                state, settings.tagList, settings.overcommit
            )
            guard request != DeviceEditReq() else {
                throw GD2Error(.invalid, "give --state, --tags or --overcommit")
            }
            try await common.apply(
                API.deviceEdit(named.node, named.device, body: request), change,
                outcome: "device \(named.node):\(named.device) is changed")
        }
    }
}

import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct DeviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "device", abstract: "Manage the disks on which gd2 creates bricks.",
        discussion: """
            Example:
              glustercli device add h1 /dev/sdb
              glustercli device list
              glustercli volume create gv1 --size 100G replica 3
            """,
        subcommands: [
            DeviceScan.self, DeviceAdd.self, DeviceList.self, DeviceShow.self, DeviceEdit.self,
            DeviceEvacuate.self,
            DeviceRemove.self, DeviceReplace.self, DeviceBalance.self, DeviceMoves.self,
            DeviceDependentsCommand.self, CapacityLimitCommand.self,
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
    @Argument(help: "The name, address or ID of the node.", completion: .peers) var node: String
    @Argument(help: "The path of the device.") var device: String

    func validate() throws {
        guard !node.isEmpty, device.hasPrefix("/"), device.contains(where: { $0 != "/" }) else {
            throw ValidationError("specify a node and the absolute path of a disk or directory")
        }
    }
}

/// The settings that `device add` and `device set` share.
struct DeviceSettings: ParsableArguments {
    @Option(help: ArgumentHelp("Comma-separated tags, such as ssd,rack1.", valueName: "list"))
    var tags: String?
    @Option(
        help: ArgumentHelp(
            "The maximum combined size of the device's bricks, as a multiple of the device size, "
                + "such as 1.5.",
            valueName: "factor"))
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
        commandName: "list", abstract: "List devices and their usage.",
        discussion: """
            Example: glustercli device list h1
            FREE is the space available for new bricks. FULL is the percentage of the \
            device that is actually in use, including snapshots.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "List only the devices of this node.", completion: .peers) var node: String?

    func run() async throws {
        try await running {
            let request = try node.map { try API.devicesInPeer($0) } ?? API.devicesList()
            let all = try await common.client.get(request)
            try render(all, as: common.output, names: all.map(\.name)) {
                all.isEmpty
                    ? "no devices found; see glustercli device add --help\n"
                    : DeviceText.table(all)
            }
        }
    }
}

struct DeviceShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a device and its bricks.",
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

struct DeviceDependentsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dependents",
        abstract: "List what uses a device, and how changes would affect it.",
        discussion: "Example: glustercli device dependents h1 /dev/sdb")
    @OptionGroup var common: CommonOptions
    @OptionGroup var named: DeviceArguments

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.deviceDependents(named.node, named.device))
            try common.render(dependents: found)
        }
    }
}

struct DeviceEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change the state, tags or overcommit factor of a device.",
        discussion: """
            Example:
              glustercli device set h1 /dev/sdb --state disabled
              glustercli device set h1 /dev/sdb --tags ssd --overcommit 1.5
            Only enabled devices get new bricks. If bricks are being moved off the device \
            (glustercli device evacuate), enabling the device cancels the evacuation.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var named: DeviceArguments
    @OptionGroup var settings: DeviceSettings
    @Option(help: "The new state: enabled, disabled or failed.") var state: String?

    func run() async throws {
        try await running {
            var request = DeviceEditReq()
            (request.state, request.tags, request.overcommit) = (
                state, settings.tagList, settings.overcommit
            )
            guard request != DeviceEditReq() else {
                throw GD2Error(.invalid, "specify --state, --tags or --overcommit")
            }
            try await common.apply(
                API.deviceEdit(named.node, named.device, body: request), change,
                outcome: "device \(named.node):\(named.device) updated")
        }
    }
}

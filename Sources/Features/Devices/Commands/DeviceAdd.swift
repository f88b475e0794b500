import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct DeviceAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Add a disk or directory on which gd2 can create bricks.",
        discussion: """
            Example:
              glustercli device add h1 /dev/sdb --tags ssd
              glustercli device add h1 /dev/sdc --wipe /dev/sdc
              glustercli device add h1 /dev/disk/by-path/ --dry-run
              glustercli device add h1 /srv/pool
            A disk is formatted as an LVM thin pool. To erase and add a disk that contains data, \
            also pass its path to --wipe. To add all empty disks in a directory under /dev, end \
            the path with a slash.
            A directory outside /dev is used without formatting. Depending on the directory's \
            file system, bricks are created as btrfs subvolumes, ZFS datasets, directories \
            with XFS project quotas (if mounted with prjquota), or loop-mounted files.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var named: DeviceArguments
    @OptionGroup var settings: DeviceSettings
    @Option(help: "How to create bricks: lvm, btrfs, zfs, xfs or loop (default: auto-detected).")
    var provisioner: String?
    @Option(
        help: ArgumentHelp(
            "Erase the disk before adding it. To confirm, repeat its path after --wipe.",
            valueName: "disk"))
    var wipe: String?

    func run() async throws {
        try await running {
            if named.device.hasPrefix("/dev/"), named.device.hasSuffix("/") {
                return try await addAll()
            }
            if change.dryRun { return try await common.plan(request(named.device)) }
            try await add([named.device])
        }
    }

    private func request(_ device: String) throws -> APIRequest<DeviceInfo> {
        var request = DeviceAddReq(device: device)
        (request.provisioner, request.wipe) = (provisioner, wipe)
        (request.tags, request.overcommit) = (settings.tagList, settings.overcommit)
        return try API.deviceAdd(named.node, body: request)
    }

    private func step(adding disk: String) -> String { "add \(named.node):\(disk)" }

    private func add(_ devices: [String]) async throws {
        var added: [DeviceInfo] = []
        for device in devices {
            let step = device == named.device ? nil : self.step(adding: device)
            added.append(try await common.change(request(device), step: step).value)
        }
        try render(added, as: common.output, names: added.map(\.name)) {
            added.map { "device \($0.name) added: \($0.provisioner), \(bytes($0.totalSize))\n" }
                .joined()
        }
    }

    private func addAll() async throws {
        guard wipe == nil else {
            throw GD2Error(.invalid, "--wipe can only be used with a single disk")
        }
        let listing = try API.diskList(named.node).query("folder", named.device)
        var empty: [String] = []
        for disk in try await common.client.get(listing) {
            do {
                _ = try await common.client.dryRun(request(disk))
                empty.append(disk)
            } catch let error as GD2Error where error.code == .conflict || error.code == .invalid {
                if !change.dryRun, try await common.hasSucceeded(step: step(adding: disk)) {
                    empty.append(disk)
                } else {
                    writeError(error.message)
                }
            }
        }
        guard !empty.isEmpty else {
            throw GD2Error(.notFound, "no empty disks found under \(named.device) on \(named.node)")
        }
        guard !change.dryRun else {
            try render(empty, as: common.output, names: empty) {
                empty.map { "\(named.node):\($0) would be formatted and added as a device\n" }
                    .joined()
            }
            throw ExitCode(ExitStatus.changesPending.rawValue)
        }
        try common.confirm("Format \(empty.joined(separator: ", ")) on \(named.node)?")
        try await add(empty)
    }
}

import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct DeviceAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add", abstract: "Let gd2 make bricks on a disk, or in a folder.",
        discussion: """
            Example:
              glustercli device add h1 /dev/sdb --tags ssd
              glustercli device add h1 /dev/sdc --wipe /dev/sdc
              glustercli device add h1 /dev/disk/by-path/ --dry-run
              glustercli device add h1 /srv/pool
            A disk gets a thin pool of LVM. One with data is refused unless --wipe names it again. \
            A folder below /dev, with a slash at the end, stands for all empty disks in it. Any \
            other folder stays as it is, and gets subvolumes on btrfs, datasets on ZFS, project \
            quotas on XFS with prjquota, or else loop files.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var named: DeviceArguments
    @OptionGroup var settings: DeviceSettings
    @Option(help: "lvm, btrfs, zfs, xfs or loop; default: by what it is.") var provisioner: String?
    @Option(help: ArgumentHelp("The disk again: destroy what is on it.", valueName: "disk"))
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
        guard wipe == nil else { throw GD2Error(.invalid, "--wipe is for one disk at a time") }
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
            throw GD2Error(.notFound, "\(named.node) has no empty disk in \(named.device)")
        }
        guard !change.dryRun else {
            try render(empty, as: common.output, names: empty) {
                empty.map { "\(named.node):\($0) would be formatted, and become a device\n" }
                    .joined()
            }
            throw ExitCode(ExitStatus.changesPending.rawValue)
        }
        try common.confirm("Format \(empty.joined(separator: ", ")) on \(named.node)?")
        try await add(empty)
    }
}

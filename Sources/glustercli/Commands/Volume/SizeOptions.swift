import ArgumentParser
import CLIClient
import GlusterModel
import RESTAPI

/// The `volume create` flags that control automatic brick provisioning.
struct SizeOptions: ParsableArguments {
    @Option(
        help: "Volume size, such as 100G. gd2 creates the bricks on the cluster's devices.",
        transform: { try SizeArgument($0) })
    var size: SizeArgument?
    @Option(
        help: ArgumentHelp(
            "With --size, the number of replica or disperse sets to distribute files over. "
                + "By default, gd2 uses the fewest sets that fit on the available devices."))
    var distribute: Int?
    @Option(help: "With --size, the maximum size of a brick.", transform: { try SizeArgument($0) })
    var maxBrickSize: SizeArgument?
    @Option(help: "With --size, use only devices of this type: lvm, btrfs, zfs, xfs or loop.")
    var provisioner: String?
    @Option(help: ArgumentHelp("With --size, use only devices with these tags.", valueName: "list"))
    var tags: String?
    @Option(help: ArgumentHelp("With --size, use only these nodes.", valueName: "list"))
    var nodes: String?
    @Option(help: ArgumentHelp("With --size, use only these zones.", valueName: "list"))
    var zones: String?
    @Option(help: ArgumentHelp("With --size, exclude these nodes.", valueName: "list"))
    var excludeNodes: String?
    @Option(help: ArgumentHelp("With --size, exclude these zones.", valueName: "list"))
    var excludeZones: String?
    @Option(
        help: ArgumentHelp(
            "With --size, reserve space for snapshots. "
                + "For example, 1.5 reserves an extra 50% of the volume's size. "
                + "Only devices that support snapshots are used.",
            valueName: "factor"))
    var snapshotReserveFactor: Double?
    @Option(
        help:
            "With --size, the expected average file size, used to size arbiters. Defaults to 64K.",
        transform: { try SizeArgument($0) })
    var averageFileSize: SizeArgument?

    func validate() throws {
        let others: [Any?] = [
            distribute, maxBrickSize, provisioner, tags, nodes, zones, excludeNodes,
            excludeZones, snapshotReserveFactor, averageFileSize,
        ]
        guard size != nil || others.allSatisfy({ $0 == nil }) else {
            throw ValidationError(
                "brick placement and sizing flags, such as --distribute and --tags, require --size")
        }
        guard snapshotReserveFactor?.isFinite != false else {
            throw ValidationError("--snapshot-reserve-factor must be a number such as 1.5")
        }
    }

    func add(to request: inout VolCreateReq, _ layout: SubvolumeLayout) {
        func list(_ text: String?) -> [String]? {
            text?.split { $0 == "," || $0.isWhitespace }.map(String.init)
        }
        request.size = size?.bytes
        (request.distribute, request.maxBrickSize) = (distribute, maxBrickSize?.bytes)
        (request.provisioner, request.deviceTags) = (provisioner, list(tags))
        (request.limitPeers, request.limitZones) = (list(nodes), list(zones))
        (request.excludePeers, request.excludeZones) = (list(excludeNodes), list(excludeZones))
        request.snapshot = snapshotReserveFactor.map { _ in true }
        request.snapshotReserveFactor = snapshotReserveFactor
        request.averageFileSize = averageFileSize?.bytes
        switch layout {
        case .distribute: break
        case .replicate(let copies, let arbiter):
            (request.replica, request.arbiter) = (copies, arbiter ? 1 : 0)
        case .disperse(let bricks, let redundancy):
            (request.disperse, request.disperseRedundancy) = (bricks, redundancy)
        }
    }
}

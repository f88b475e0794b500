import ArgumentParser
import CLIClient
import GlusterModel
import RESTAPI

/// The flags of `volume create` with which gd2 makes the bricks.
struct SizeOptions: ParsableArguments {
    @Option(
        help: "Make bricks for this much data on the cluster's devices: 100G.",
        transform: { try SizeArgument($0) })
    var size: SizeArgument?
    @Option(help: "With --size: the number of sets; default: as few as there is room for.")
    var distribute: Int?
    @Option(help: "With --size: make no larger bricks.", transform: { try SizeArgument($0) })
    var maxBrickSize: SizeArgument?
    @Option(help: "With --size: only devices of this kind: lvm, btrfs, zfs, xfs or loop.")
    var provisioner: String?
    @Option(help: ArgumentHelp("With --size: only devices with these tags.", valueName: "list"))
    var tags: String?
    @Option(help: ArgumentHelp("With --size: only these nodes.", valueName: "list"))
    var limitPeers: String?
    @Option(help: ArgumentHelp("With --size: only these zones.", valueName: "list"))
    var limitZones: String?
    @Option(help: ArgumentHelp("With --size: not these nodes.", valueName: "list"))
    var excludePeers: String?
    @Option(help: ArgumentHelp("With --size: not these zones.", valueName: "list"))
    var excludeZones: String?
    @Option(
        help: ArgumentHelp(
            "With --size: only devices that take snapshots, and keep so many times the size free "
                + "there: 1.5.", valueName: "factor"))
    var snapshotReserveFactor: Double?
    @Option(
        help: "With --size: for the size of arbiters; default: 64K.",
        transform: { try SizeArgument($0) })
    var averageFileSize: SizeArgument?

    func validate() throws {
        let others: [Any?] = [
            distribute, maxBrickSize, provisioner, tags, limitPeers, limitZones, excludePeers,
            excludeZones, snapshotReserveFactor, averageFileSize,
        ]
        guard size != nil || others.allSatisfy({ $0 == nil }) else {
            throw ValidationError("these flags choose devices for bricks, so they need --size")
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
        (request.limitPeers, request.limitZones) = (list(limitPeers), list(limitZones))
        (request.excludePeers, request.excludeZones) = (list(excludePeers), list(excludeZones))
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

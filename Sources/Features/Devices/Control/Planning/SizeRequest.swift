import FeatureModel
import GD2Error
import GlusterModel
import Placement
import RESTAPI

/// A request for a given capacity, divided into sets of bricks.
struct SizeRequest: Sendable {
    /// The minimum size for mkfs.xfs (xfsprogs 5.19, mkfs/xfs_mkfs.c, `validate_supported`).
    static let brickMin: UInt64 = 300 << 20
    static let sizeMax: UInt64 = 1 << 56
    static let setsMax = 256
    /// The administration guide's estimate.
    static let arbiterBytesPerFile: UInt64 = 4_096
    static let defaultFileBytes: UInt64 = 65_536

    let layout: SubvolumeLayout
    let bytes: UInt64
    /// The numbers of sets to try.
    private(set) var setCounts: [Int]
    /// The template for each brick's ``BrickSpace``.
    var model = BrickSpace(device: "", provisioner: "", bytes: 0)
    /// The size of an arbiter as a fraction of a data brick.
    var arbiterShare = 0.0

    /// If `sets` is nil, the smallest number of sets that fits is used.
    init(_ layout: SubvolumeLayout, bytes: UInt64, sets: Int?, brickMax: UInt64?) throws(GD2Error) {
        (self.layout, self.bytes) = (layout, bytes)
        guard bytes <= Self.sizeMax, (1...Self.setsMax).contains(sets ?? 1) else {
            throw GD2Error(
                .invalid,
                "--size must be at most \(ByteSize.text(Self.sizeMax)), "
                    + "and --distribute must be between 1 and \(Self.setsMax)"
            )
        }
        let least = bytes.dividedRoundingUp(by: layout.sizeFactor)
            .dividedRoundingUp(by: brickMax ?? .max)
        guard least <= Self.setsMax else {
            throw GD2Error(
                .invalid,
                "with bricks this small, the volume would need more than \(Self.setsMax) "
                    + "subvolumes; increase the maximum brick size (--max-brick-size)"
            )
        }
        let first = max(sets ?? 1, Int(least))
        setCounts =
            sets != nil
            ? [first]
            : Array(sequence(first: first) { $0 * 2 > Self.setsMax ? nil : $0 + max(1, $0 / 2) })
        let size = brickBytes(sets: first)
        guard size >= Self.brickMin else {
            throw GD2Error(
                .invalid,
                "each brick would be \(ByteSize.text(size)), below the minimum of "
                    + "\(ByteSize.text(Self.brickMin)); specify a larger size "
                    + "or a lower --distribute count"
            )
        }
        setCounts = setCounts.filter { brickBytes(sets: $0) >= Self.brickMin }
    }

    /// GD2's client sends 0 for unspecified fields.
    init(_ request: VolCreateReq) throws(GD2Error) {
        func given<Number: BinaryInteger>(_ number: Number?) -> Number? {
            number == 0 ? nil : number
        }
        var set = VolumeSpec.Subvolume(type: "distribute", bricks: [])
        (set.disperse, set.disperseData) = (given(request.disperse), given(request.disperseData))
        set.redundancy = given(request.disperseRedundancy)
        let (copies, arbiters) = (
            request.replica == 1 ? nil : given(request.replica), given(request.arbiter)
        )
        if set.disperse ?? set.disperseData ?? set.redundancy != nil {
            guard copies ?? arbiters == nil else {
                throw GD2Error(.invalid, "replica and disperse cannot be used together")
            }
            set.type = "disperse"
        } else if copies ?? arbiters != nil {
            // glusterd counts the arbiter as a replica, but GD2 does not.
            (set.type, set.arbiters) = ("replicate", arbiters)
            set.copies = arbiters == 1 && copies == 3 ? 2 : copies ?? 2
        }
        let layout: SubvolumeLayout
        do { layout = try Placement.layout(of: set) } catch { throw GD2Error(.invalid, "\(error)") }
        try self.init(
            layout, bytes: request.size ?? 0, sets: given(request.distribute),
            brickMax: given(request.maxBrickSize))
        let fileBytes = given(request.averageFileSize).map { Double($0) }
        arbiterShare =
            Double(Self.arbiterBytesPerFile) / (fileBytes ?? Double(Self.defaultFileBytes))
        model.tags =
            (request.deviceTags ?? []).isEmpty
            ? nil : try DeviceTags.valid(request.deviceTags ?? [])
        guard request.snapshot == true else { return }
        let factor = request.snapshotReserveFactor.flatMap { $0 == 0 ? nil : $0 } ?? 1
        guard (1...100).contains(factor) else {
            throw GD2Error(.invalid, "snapshot-reserve-factor must be between 1 and 100")
        }
        model.reserve = factor
    }

    /// Not rounded to MiB, because the CSI driver recognizes its volume by the exact capacity that
    /// it requested.
    func brickBytes(sets: Int) -> UInt64 {
        bytes.dividedRoundingUp(by: UInt64(sets) * layout.sizeFactor)
    }

    /// Returns the spaces for one set, given the total number of sets.
    func spaces(sets: Int) -> [BrickSpace] {
        var space = model
        space.bytes = brickBytes(sets: sets)
        var spaces = Array(repeating: space, count: layout.bricksCount)
        if layout.hasArbiter {
            let share = UInt64(Double(space.bytes) * min(1, arbiterShare))
            spaces[spaces.count - 1].bytes = max(Self.brickMin, share.roundedUpToMiB)
        }
        return spaces
    }
}

extension Volume {
    /// Returns the space that the brick has, or that it gets once it is replaced.
    func plannedSpace(for brick: Brick) -> BrickSpace? {
        guard var space = modelSpace(for: brick) else { return nil }
        if brick.space == nil, brick.isArbiter {
            let share = space.bytes / SizeRequest.defaultFileBytes * SizeRequest.arbiterBytesPerFile
            space.bytes = max(SizeRequest.brickMin, share.roundedUpToMiB)
        }
        return space
    }
}

enum DeviceTags {
    private static let countMax = 16

    /// Validates the tags, and returns them lowercased and sorted.
    static func valid(_ tags: [String]) throws(GD2Error) -> [String] {
        let isTag = { (tag: String) in
            (1...64).contains(tag.utf8.count)
                && tag.allSatisfy {
                    $0.isASCII && ($0.isLetter || $0.isNumber || "-_.=".contains($0))
                }
        }
        guard tags.count <= countMax, tags.allSatisfy(isTag) else {
            throw GD2Error(
                .invalid,
                "invalid tags: expected at most \(countMax) tags, each with 1 to 64 letters, "
                    + "digits, hyphens, underscores, dots or equals signs"
            )
        }
        return Set(tags.map { $0.lowercased() }).sorted()
    }
}

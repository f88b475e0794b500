import FeatureModel
import GD2Error
import GlusterModel
import Placement
import RESTAPI

/// So many bytes in sets of bricks.
struct SizedWish: Sendable {
    /// mkfs.xfs makes nothing smaller (xfsprogs 5.19, mkfs/xfs_mkfs.c, `validate_supported`).
    static let brickMin: UInt64 = 300 << 20
    static let sizeMax: UInt64 = 1 << 56
    static let setsMax = 256

    let layout: SubvolumeLayout
    let bytes: UInt64
    /// The numbers of sets to try.
    private(set) var setCounts: [Int]
    /// What all its spaces have in common.
    var model = BrickSpace(device: "", provisioner: "", bytes: 0)
    /// The size of an arbiter for each byte of a brick.
    var arbiterShare = 0.0

    /// `sets`: nil for as few as there is room for.
    init(_ layout: SubvolumeLayout, bytes: UInt64, sets: Int?, brickMax: UInt64?) throws(GD2Error) {
        (self.layout, self.bytes) = (layout, bytes)
        guard bytes <= Self.sizeMax, (1...Self.setsMax).contains(sets ?? 1) else {
            throw GD2Error(
                .invalid,
                "a volume by size has at most \(ByteSize.text(Self.sizeMax)), in 1 to "
                    + "\(Self.setsMax) sets"
            )
        }
        let least = bytes.dividedRoundingUp(by: layout.sizeFactor)
            .dividedRoundingUp(by: brickMax ?? .max)
        guard least <= Self.setsMax else {
            throw GD2Error(
                .invalid, "it would have more than \(Self.setsMax) sets: allow larger bricks")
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
                "its bricks would have \(ByteSize.text(size)), and bricks by size need "
                    + "\(ByteSize.text(Self.brickMin)): ask for more, or for fewer sets")
        }
        setCounts = setCounts.filter { brickBytes(sets: $0) >= Self.brickMin }
    }

    /// GD2's client sends 0 for what is not given.
    init(_ request: VolCreateReq) throws(GD2Error) {
        func given<Number: BinaryInteger>(_ number: Number?) -> Number? {
            number == 0 ? nil : number
        }
        var set = VolumeWish.Subvolume(type: "distribute", bricks: [])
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
            // glusterd counts the arbiter as a copy, GD2 does not.
            (set.type, set.arbiters) = ("replicate", arbiters)
            set.copies = arbiters == 1 && copies == 3 ? 2 : copies ?? 2
        }
        let layout: SubvolumeLayout
        do { layout = try Placement.layout(of: set) } catch { throw GD2Error(.invalid, "\(error)") }
        try self.init(
            layout, bytes: request.size ?? 0, sets: given(request.distribute),
            brickMax: given(request.maxBrickSize))
        // The administrator's guide reckons 4 KiB of an arbiter for each file.
        arbiterShare = 4_096 / Double(given(request.averageFileSize) ?? 65_536)
        model.tags =
            (request.deviceTags ?? []).isEmpty
            ? nil : try DeviceTags.valid(request.deviceTags ?? [])
        guard request.snapshot == true else { return }
        let factor = request.snapshotReserveFactor.flatMap { $0 == 0 ? nil : $0 } ?? 1
        guard (1...100).contains(factor) else {
            throw GD2Error(.invalid, "snapshot-reserve-factor must be from 1 to 100")
        }
        model.reserve = factor
    }

    /// Not in whole MiB: the CSI driver recognises its volume by the very capacity it asked for.
    func brickBytes(sets: Int) -> UInt64 {
        bytes.dividedRoundingUp(by: UInt64(sets) * layout.sizeFactor)
    }

    /// Those of one of so many sets.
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

enum DeviceTags {
    private static let countMax = 16

    /// In small letters, sorted.
    static func valid(_ tags: [String]) throws(GD2Error) -> [String] {
        let isTag = { (tag: String) in
            (1...64).contains(tag.utf8.count)
                && tag.allSatisfy {
                    $0.isASCII && ($0.isLetter || $0.isNumber || "-_.=".contains($0))
                }
        }
        guard tags.count <= countMax, tags.allSatisfy(isTag) else {
            throw GD2Error(
                .invalid, "give at most \(countMax) tags, each of 1 to 64 letters, digits and -_.=")
        }
        return Set(tags.map { $0.lowercased() }).sorted()
    }
}

/// The limits of GlusterFS clients on the size of a set. glusterd 10.3 checks neither limit, and
/// creates volumes that no client can mount.
extension SubvolumeLayout {
    /// The maximum number of replicas, limited by the width of AFR's bitmaps of readable replicas
    /// (afr-common.c, `__afr_inode_read_subvol_get`).
    public static let copiesMax = 16
    /// The maximum number of data bricks in a disperse set (ec-method.h,
    /// `EC_METHOD_MAX_FRAGMENTS`).
    public static let disperseDataMax = 16
    /// The maximum size of a disperse set. The redundancy must be less than half of its bricks.
    public static let disperseBricksMax = 2 * disperseDataMax - 1

    /// Returns the valid redundancies for a disperse set, or nil if `bricks` is not a valid size.
    public static func redundancies(ofDisperse bricks: Int) -> ClosedRange<Int>? {
        guard (3...disperseBricksMax).contains(bricks) else { return nil }
        return max(1, bricks - disperseDataMax)...(bricks - 1) / 2
    }

    /// Matches GD1: the highest redundancy that leaves a power of two of data bricks (so that
    /// writes fill whole blocks), or else the lowest valid redundancy.
    public static func bestRedundancy(ofDisperse bricks: Int) -> Int {
        guard let possible = redundancies(ofDisperse: bricks) else { return 1 }
        return possible.last { (bricks - $0).nonzeroBitCount == 1 } ?? possible.lowerBound
    }

    /// Describes the valid values if the disperse layout is invalid. Returns nil if it is valid.
    public static func advice(onDisperse bricks: Int, redundancy: Int) -> String? {
        guard let possible = redundancies(ofDisperse: bricks) else {
            return "a disperse set must have 3 to \(disperseBricksMax) bricks"
        }
        guard !possible.contains(redundancy) else { return nil }
        let range =
            possible.count == 1
            ? "\(possible.lowerBound)" : "\(possible.lowerBound) to \(possible.upperBound)"
        return "redundancy must be \(range) for a set of \(bricks) bricks"
    }

    /// Suggests the nearest valid brick counts when `given` is not a multiple of `size`.
    public static func advice(onBricks given: Int, setsOf size: Int) -> String {
        let fewer = given / size * size
        return fewer == 0 ? "specify \(size) bricks" : "specify \(fewer) or \(fewer + size) bricks"
    }
}

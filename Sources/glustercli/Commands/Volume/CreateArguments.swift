package import CLIClient
import Formats
package import GD2Error
package import GlusterModel

/// The arguments after the name in `volume create`, in gluster's order:
/// `[replica N [arbiter 1 | thin-arbiter 1]] [disperse N] [disperse-data N] [redundancy M]
/// [transport tcp] BRICK… [force]`.
package struct CreateArguments: Hashable, Sendable {
    package let layout: SubvolumeLayout
    package let bricks: [BrickSpec]
    /// The last of the bricks given, with `thin-arbiter 1`.
    package let thinArbiter: BrickSpec?
    package let force: Bool

    /// `force` is true if `--force` was given. `isSized` is true if gd2 creates the bricks.
    package init(_ arguments: [String], force: Bool = false, isSized: Bool = false) throws(GD2Error)
    {
        var counts: [String: Int] = [:]
        var bricks: [BrickSpec] = []
        var rest = arguments[...]
        let isLast = rest.last == "force"
        if isLast { rest.removeLast() }
        self.force = isLast || force
        var isDispersed = false
        while let word = rest.popFirst() {
            switch word {
            // Without a number, all bricks are one set.
            case "disperse" where rest.first.flatMap({ Int($0) }) == nil: isDispersed = true
            case "replica", "arbiter", "thin-arbiter", "disperse", "disperse-data", "redundancy":
                guard let text = rest.popFirst(), let count = Int(text), count > 0 else {
                    throw GD2Error(.invalid, "\(word) must be followed by a positive number")
                }
                guard counts.updateValue(count, forKey: word) == nil else {
                    throw GD2Error(.invalid, "\(word) is specified more than once")
                }
            case "stripe":
                throw GD2Error(
                    .invalid,
                    "GlusterFS no longer supports striped volumes; "
                        + "for large files, enable features.shard instead")
            case "transport":
                guard rest.popFirst() == "tcp" else {
                    throw GD2Error(.invalid, "transport must be tcp")
                }
            case "force": throw GD2Error(.invalid, "force must be the last argument")
            default: bricks.append(try BrickSpec(validating: word))
            }
        }
        guard !isSized || bricks.isEmpty && counts["thin-arbiter"] == nil else {
            throw GD2Error(
                .invalid,
                "cannot specify bricks or a thin arbiter with --size, because gd2 creates the "
                    + "bricks"
            )
        }
        guard isSized || !bricks.isEmpty else {
            throw GD2Error(.invalid, "no bricks specified; list each brick as HOST:/PATH")
        }
        layout = try Self.layout(counts, isDispersed, bricks: bricks.count)
        thinArbiter = try Self.takeThinArbiter(counts, layout, &bricks)
        let size = layout.bricksCount
        guard isSized || !bricks.isEmpty, bricks.count.isMultiple(of: size) else {
            throw GD2Error(
                .invalid,
                "cannot divide \(bricks.count.counted("brick"))"
                    + (thinArbiter == nil ? " " : " (excluding the thin arbiter) ")
                    + "into sets of \(size); "
                    + SubvolumeLayout.advice(onBricks: bricks.count, setsOf: size))
        }
        self.bricks = bricks
    }

    private static func takeThinArbiter(
        _ counts: [String: Int], _ layout: SubvolumeLayout, _ bricks: inout [BrickSpec]
    ) throws(GD2Error) -> BrickSpec? {
        guard let count = counts["thin-arbiter"] else { return nil }
        guard count == 1, layout == .replicate(copies: 2, arbiter: false) else {
            throw GD2Error(
                .invalid,
                "to use a thin arbiter, specify \"replica 2 thin-arbiter 1\" and list its brick "
                    + "last"
            )
        }
        return bricks.popLast()
    }

    private static func layout(
        _ counts: [String: Int], _ isDispersed: Bool, bricks: Int
    ) throws(GD2Error) -> SubvolumeLayout {
        let keywords = ["disperse", "disperse-data", "redundancy"]
        let isDisperse = isDispersed || keywords.contains { counts[$0] != nil }
        if let replica = counts["replica"] {
            guard !isDisperse else {
                throw GD2Error(.invalid, "replica and disperse cannot be used together")
            }
            guard let arbiter = counts["arbiter"] else {
                guard (2...SubvolumeLayout.copiesMax).contains(replica) else {
                    throw GD2Error(
                        .invalid,
                        "replica count must be between 2 and \(SubvolumeLayout.copiesMax); omit "
                            + "\"replica\" to create a volume without replication")
                }
                return .replicate(copies: replica, arbiter: false)
            }
            // gluster accepts both "replica 2 arbiter 1" and "replica 3 arbiter 1" for this.
            guard arbiter == 1, replica == 2 || replica == 3 else {
                throw GD2Error(
                    .invalid,
                    "to use an arbiter, specify \"replica 2 arbiter 1\" "
                        + "or the equivalent \"replica 3 arbiter 1\"")
            }
            return .replicate(copies: 2, arbiter: true)
        }
        guard counts["arbiter"] == nil else {
            throw GD2Error(
                .invalid,
                "to use an arbiter, specify \"replica 2 arbiter 1\" "
                    + "or the equivalent \"replica 3 arbiter 1\"")
        }
        return isDisperse ? try disperse(counts, bricks: bricks) : .distribute
    }

    /// As in gluster, omitted counts are derived from the number of bricks, which then form one
    /// set.
    private static func disperse(
        _ counts: [String: Int], bricks: Int
    ) throws(GD2Error) -> SubvolumeLayout {
        let most = SubvolumeLayout.disperseBricksMax
        // This also keeps the sums below from overflowing.
        guard counts.values.allSatisfy({ $0 <= most }) else {
            throw GD2Error(.invalid, "a disperse set must have 3 to \(most) bricks")
        }
        let (data, given) = (counts["disperse-data"], counts["redundancy"])
        let total: Int
        if let count = counts["disperse"] {
            total = count
        } else if let data, let given {
            total = data + given
        } else {
            total = bricks
        }
        let redundancy =
            given ?? data.map { total - $0 } ?? SubvolumeLayout.bestRedundancy(ofDisperse: total)
        if let advice = SubvolumeLayout.advice(onDisperse: total, redundancy: redundancy) {
            throw GD2Error(
                .invalid, "invalid layout \"disperse \(total) redundancy \(redundancy)\": \(advice)"
            )
        }
        if let data, data + redundancy != total {
            throw GD2Error(
                .invalid,
                "disperse \(total) with redundancy \(redundancy) has \(total - redundancy) data "
                    + "bricks, not \(data); omit one of the three counts (disperse, "
                    + "disperse-data or redundancy)")
        }
        return .disperse(bricks: total, redundancy: redundancy)
    }
}

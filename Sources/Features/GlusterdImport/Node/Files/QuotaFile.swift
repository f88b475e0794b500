import BrickFormat
import EventLoops
import Feature
import FeatureModel
import GD2Error
import NIOCore

/// The directories that have quota limits, as listed in `vols/NAME/quota.conf`: a header line
/// followed by GFIDs (glusterd-quota.c, glusterd_store_quota_conf; quota-common-utils.c).
struct QuotaFile: Hashable, Sendable {
    /// The GFIDs as strings, without duplicates.
    var gfids: [String] = []

    private static let start = Array("GlusterFS Quota conf | version: v".utf8)

    /// Since version 1.2, each GFID is followed by a byte that indicates a size limit or a file
    /// count limit.
    init(_ bytes: [UInt8]) throws(GD2Error) {
        guard !bytes.isEmpty else { return }
        guard bytes.starts(with: Self.start), let end = bytes.firstIndex(of: UInt8(ascii: "\n"))
        else { throw GD2Error(.unavailable, "quota.conf has no header") }
        let version = String(decoding: bytes[Self.start.count..<end], as: UTF8.self)
        let size = version.hasPrefix("1.0") || version.hasPrefix("1.1") ? 16 : 17
        let rest = bytes[(end + 1)...]
        guard rest.count.isMultiple(of: size) else {
            throw GD2Error(.unavailable, "quota.conf is truncated or corrupt")
        }
        let all = stride(from: rest.startIndex, to: rest.endIndex, by: size).map {
            BrickDirectories.text(Array(rest[$0..<$0 + 16]))
        }
        gfids = Set(all).sorted()
    }
}

extension QuotaFile {
    static let handler = NodeHandler(GlusterdCalls.limits) { place, _ throws(GD2Error) in
        let found = await blocking(within: .seconds(8)) {
            Result { () throws(GD2Error) in try limits(at: place, .ofThisHost()) }
        }
        guard let found else {
            throw GD2Error(.unavailable, "timed out after 8 s reading the quota limits")
        }
        return try found.get()
    }

    static func limits(
        at place: GlusterdCalls.QuotaPlace, _ directory: GlusterdDirectory
    ) throws(GD2Error) -> [String: QuotaLimits] {
        guard !place.volume.contains("/") else { throw GD2Error(.invalid, "invalid volume name") }
        let file = try QuotaFile(directory.bytes("vols/\(place.volume)/quota.conf") ?? [])
        let bricks = place.bricks.map(BrickDirectories.init)
        return file.gfids.reduce(into: [:]) { limits, gfid in
            limits[gfid] =
                bricks.lazy.compactMap {
                    $0.limits(of: gfid, version: place.version)
                }.first
        }
    }
}

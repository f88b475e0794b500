import BrickFormat
import EventLoops
import Feature
import FeatureModel
import GD2Error
import NIOCore

/// The directories of a volume that have limits, as `vols/NAME/quota.conf` lists them: a line of
/// text, then gfids (glusterd-quota.c, glusterd_store_quota_conf; quota-common-utils.c).
struct QuotaFile: Hashable, Sendable {
    /// Each once, as texts.
    var gfids: [String] = []

    private static let start = Array("GlusterFS Quota conf | version: v".utf8)

    /// Since version 1.2 a byte follows each gfid, and tells whether the limit is one of size or of
    /// files.
    init(_ bytes: [UInt8]) throws(GD2Error) {
        guard !bytes.isEmpty else { return }
        guard bytes.starts(with: Self.start), let end = bytes.firstIndex(of: UInt8(ascii: "\n"))
        else { throw GD2Error(.unavailable, "quota.conf has no header") }
        let version = String(decoding: bytes[Self.start.count..<end], as: UTF8.self)
        let size = version.hasPrefix("1.0") || version.hasPrefix("1.1") ? 16 : 17
        let rest = bytes[(end + 1)...]
        guard rest.count.isMultiple(of: size) else {
            throw GD2Error(.unavailable, "quota.conf ends in the middle of a record")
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
            throw GD2Error(.unavailable, "the limits could not be read in 8 s")
        }
        return try found.get()
    }

    static func limits(
        at place: GlusterdCalls.QuotaPlace, _ folder: GlusterdFolder
    ) throws(GD2Error) -> [String: QuotaLimits] {
        guard !place.volume.contains("/") else { throw GD2Error(.invalid, "that is not a volume") }
        let file = try QuotaFile(folder.bytes("vols/\(place.volume)/quota.conf") ?? [])
        let bricks = place.bricks.map(BrickDirectories.init)
        return file.gfids.reduce(into: [:]) { limits, gfid in
            limits[gfid] =
                bricks.lazy.compactMap {
                    $0.limits(of: gfid, version: place.version)
                }.first
        }
    }
}

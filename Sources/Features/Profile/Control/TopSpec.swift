import Feature
import GD2Error
import GlusterModel
import RESTAPI

/// The parameters of `GET /v1/volumes/{volume}/top/{operation}`.
struct TopSpec {
    /// The input for io-stats.
    private(set) var input: [String: String]
    private let place: String?

    /// `gf1_cli_top_op` in GlusterFS's rpc/xdr/src/cli1-xdr.x, starting at 1.
    private static let operations = [
        "open", "read", "write", "opendir", "readdir", "read-perf", "write-perf",
    ]

    init(_ call: RouteCall) throws(GD2Error) {
        let name = call.parameters["operation"] ?? ""
        place = call.query["brick"]
        guard name != "clear" else {
            input = ["clear-stats": "on"]
            return
        }
        guard let number = Self.operations.firstIndex(of: name) else {
            throw GD2Error(
                .invalid,
                "unknown top operation \"\(name)\": expected one of clear, "
                    + Self.operations.joined(separator: ", "))
        }
        let count =
            try Self.number("list-cnt", call, upTo: ProfileLimits.listed) ?? ProfileLimits.listed
        input = ["top-op": "\(number + 1)", "list-cnt": "\(count)"]
        let size = try Self.number("bs", call, upTo: ProfileLimits.measured)
        let blocks = try Self.number("count", call, upTo: ProfileLimits.measured)
        guard size != nil || blocks != nil else { return }
        guard name.hasSuffix("-perf"), let size, let blocks, size > 0, blocks > 0 else {
            throw GD2Error(
                .invalid,
                "the bs and count options apply only to read-perf and write-perf, and "
                    + "must both be greater than 0"
            )
        }
        guard size * blocks <= ProfileLimits.measured else {
            throw GD2Error(
                .invalid,
                "the benchmark is too large: block size (bs) multiplied by block count (count) "
                    + "must not exceed \(ProfileLimits.measured) bytes"
            )
        }
        input["blk-size"] = "\(size)"
        input["blk-cnt"] = "\(blocks)"
    }

    private static func number(
        _ name: String, _ call: RouteCall, upTo limit: Int
    ) throws(GD2Error) -> Int? {
        guard let text = call.query[name] else { return nil }
        guard let number = Int(text), (0...limit).contains(number) else {
            throw GD2Error(
                .invalid, "invalid \(name) \"\(text)\": expected a number from 0 to \(limit)")
        }
        return number
    }

    /// Returns the requested brick, or nil for all bricks.
    func brick(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> Brick? {
        guard let place else { return nil }
        guard let path = place.firstRange(of: ":/")?.lowerBound else {
            throw GD2Error(.invalid, "invalid brick \"\(place)\": expected HOST:/PATH")
        }
        let wanted = BrickReq(
            peerid: String(place[..<path]), path: String(place[place.index(after: path)...]))
        return try await core.bricks([wanted], of: volume).first
    }
}

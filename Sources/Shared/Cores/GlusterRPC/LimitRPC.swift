public import Formats

/// The quota daemon's query for a directory (quotad-aggregator.c, quotad_aggregator_getlimit;
/// `gf_cli_req` and `gf_cli_rsp` of rpc/xdr/src/cli1-xdr.x).
public enum LimitRPC {
    public static let program: UInt32 = 29_852_134
    public static let version: UInt32 = 1
    public static let procedure: UInt32 = 2
    /// In GlusterFS's run directory.
    public static let socket = "quotad.socket"

    private static let answerBytesMax = 1 << 20

    /// `volume` is the name that volfiles use for the volume.
    public static func request(gfid: String, volume: String) -> [UInt8] {
        var xdr = XDRWriter()
        let dict = GlusterDict(texts: ["gfid": gfid, "volume-uuid": volume, "type": "5"])
        xdr.put(opaque: dict.bytes)
        return xdr.bytes
    }

    /// Returns nil if quotad cannot find the directory or cannot reach all of its bricks.
    public static func answer(_ body: [UInt8]) throws(XDRError) -> GlusterDict? {
        var xdr = XDRReader(body[...])
        let result = try xdr.int32()
        _ = try xdr.int32()
        _ = try xdr.opaque(limit: answerBytesMax)
        let output = try xdr.opaque(limit: answerBytesMax)
        return result == 0 ? try? GlusterDict(output) : nil
    }
}

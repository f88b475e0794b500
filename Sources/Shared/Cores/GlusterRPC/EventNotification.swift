public import Formats

/// `gf_event_notify_req` (rpc/xdr/src/glusterfs3-xdr.x): an event that a process reports to its
/// volfile server.
public struct EventNotification: Hashable, Sendable {
    /// `GF_EN_DEFRAG_STATUS`: a rebalance process has finished.
    public static let taskEnded: Int32 = 0
    /// A gd2 extension, sent by gd2-brickd. Makes gd2-pmap request a statedump of `pid` from the
    /// clients of `volume` at `host`. The result is the number of clients notified.
    public static let dumpClient: Int32 = 0x6764_0001
    /// A gd2 extension. The result is the highest op-version of process `pid`, or 0 if unknown.
    public static let opVersion: Int32 = 0x6764_0002
    /// A gd2 extension. Makes process `pid`, or the one using `volfile`, refetch its volfiles as
    /// soon as gd2-pmap has `revision` of `volume`. The result is a ``Refetch``.
    public static let refetch: Int32 = 0x6764_0003
    /// A gd2 extension. The result is 1 if gd2-pmap serves `step` of the volume secret. The
    /// response's values then describe the clients that delay the next step.
    public static let secretBlockers: Int32 = 0x6764_0004

    /// An older gd2-pmap returns 0.
    public enum Refetch: Int32, Sendable {
        case fetched = 1
        case notFetched, needsRestart
    }

    public var event: Int32
    public var values: [String: String]

    private static let bytesMax = 64 << 10

    public init(from xdr: inout XDRReader) throws(XDRError) {
        event = try xdr.int32()
        let dict = try xdr.opaque(limit: Self.bytesMax)
        values = ((try? GlusterDict(dict)) ?? GlusterDict()).texts
    }

    public static func request(_ event: Int32, _ values: [String: String]) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(event)
        xdr.put(opaque: GlusterDict(texts: values).bytes)
        return xdr.bytes
    }

    public static func result(of reply: [UInt8]) -> Int32? {
        var xdr = XDRReader(reply[...])
        return try? xdr.int32()
    }

    public static func values(of reply: [UInt8]) throws(XDRError) -> [String: String] {
        // After the result, a response has the layout of a request.
        var xdr = XDRReader(reply[...])
        _ = try xdr.int32()
        return try Self(from: &xdr).values
    }

    /// `gf_event_notify_rsp`.
    public static func reply(_ result: Int32 = 0, values: [String: String] = [:]) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(result)
        xdr.put(Int32(0))
        xdr.put(opaque: values.isEmpty ? [] : GlusterDict(texts: values).bytes)
        return xdr.bytes
    }
}

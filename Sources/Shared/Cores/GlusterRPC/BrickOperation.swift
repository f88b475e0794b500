public import Formats

/// `gd1_mgmt_brick_op_req` and its response (rpc/xdr/src/glusterd1-xdr.x): a management request to
/// a GlusterFS process on that process's own socket.
public enum BrickOperation {
    public static let program: UInt32 = 4_867_634
    public static let version: UInt32 = 2

    private static let answerBytesMax = 16 << 20

    public struct Answer: Hashable, Sendable {
        /// 0 on success.
        public var result: Int32
        public var values: GlusterDict
        public var error: String
    }

    /// `number` is also sent as the RPC procedure; the process ignores the copy in the body.
    public static func request(number: UInt32, name: String, input: GlusterDict) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(string: name)
        xdr.put(number)
        xdr.put(opaque: input.bytes)
        xdr.put(opaque: [])
        return xdr.bytes
    }

    /// Returns nil for an empty body, which means that the process did not recognize the request.
    public static func answer(_ body: ArraySlice<UInt8>) throws(XDRError) -> Answer? {
        guard !body.isEmpty else { return nil }
        var xdr = XDRReader(body)
        let result = try xdr.int32()
        _ = try xdr.int32()
        let output = try xdr.opaque(limit: answerBytesMax)
        let error = String(decoding: try xdr.opaque(limit: answerBytesMax), as: UTF8.self)
        return Answer(
            result: result, values: (try? GlusterDict(output)) ?? GlusterDict(), error: error)
    }
}

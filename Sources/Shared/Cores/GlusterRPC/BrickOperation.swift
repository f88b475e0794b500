public import Formats

/// `gd1_mgmt_brick_op_req` and its answer (rpc/xdr/src/glusterd1-xdr.x): what a manager asks of a
/// GlusterFS process on that one's own socket.
public enum BrickOperation {
    public static let program: UInt32 = 4_867_634
    public static let version: UInt32 = 2

    private static let answerBytesMax = 16 << 20

    public struct Answer: Hashable, Sendable {
        /// 0: done.
        public var result: Int32
        public var values: GlusterDict
        public var error: String
    }

    /// The procedure repeats `number`, which nobody reads there.
    public static func request(number: UInt32, name: String, input: GlusterDict) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(string: name)
        xdr.put(number)
        xdr.put(opaque: input.bytes)
        xdr.put(opaque: [])
        return xdr.bytes
    }

    /// Nil: the process does not know what was asked for, and says so with an empty body.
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

public import Formats

/// glusterd's responses to its peers (rpc/xdr/src/glusterd1-xdr.x; the numbers come from
/// rpc/rpc-lib/src/protocol-common.h).
public struct PeerMessages: Sendable {
    public static let handshake: UInt32 = 1_239_873
    public static let friend: UInt32 = 1_238_437
    public static let management: UInt32 = 1_238_433

    /// GD_OP_STATUS_VOLUME and GD_OP_HEAL_VOLUME of glusterd.h, which change no configuration.
    private static let harmless: Set<Int32> = [18, 20]

    private let id: [UInt8]
    private let opVersion: Int
    private let refusal: String

    /// `id` is the responding node's 16-byte UUID. `refusal` is the error text for rejected
    /// changes.
    public init(id: [UInt8], opVersion: Int, refusal: String) {
        // `unsigned char uuid[16]` is a vector: each byte takes a word.
        self.id = id.flatMap { [0, 0, 0, $0] }
        self.opVersion = opVersion
        self.refusal = refusal
    }

    public var versions: [UInt8] {
        var xdr = XDRWriter()
        xdr.put(UInt64(0))
        let versions = [
            "operating-version": "\(opVersion)", "minimum-operating-version": "1",
            "maximum-operating-version": "\(max(opVersion, 100_000))",
        ]
        xdr.put(opaque: GlusterDict(texts: versions).bytes)
        return xdr.bytes
    }

    /// The rest of the request is the peer's configuration, with passwords.
    public func friendAdded(_ request: inout XDRReader) throws(XDRError) -> [UInt8] {
        var xdr = try begin(&request)
        xdr.put(string: try request.string(limit: 1_024))
        for number in [0, 0, 24_007 as Int32] { xdr.put(number) }
        return xdr.bytes
    }

    public var friendUpdated: [UInt8] { id + [UInt8](repeating: 0, count: 12) }

    /// Responds to LOCK and UNLOCK. It always succeeds, because this reply has no error text.
    public func locked(_ request: inout XDRReader) throws(XDRError) -> [UInt8] {
        var xdr = try begin(&request)
        // The transaction's id.
        for _ in 0..<16 { xdr.put(try request.uint32()) }
        return xdr.bytes + [UInt8](repeating: 0, count: 12)
    }

    /// Responds to STAGE_OP and PRE_VALIDATE.
    public func staged(_ request: inout XDRReader) throws(XDRError) -> [UInt8] {
        try outcome(&request, isTextFirst: true)
    }

    public func committed(_ request: inout XDRReader) throws(XDRError) -> [UInt8] {
        try outcome(&request, isTextFirst: false)
    }

    private func outcome(_ request: inout XDRReader, isTextFirst: Bool) throws(XDRError) -> [UInt8]
    {
        var xdr = try begin(&request)
        let operation = try request.int32()
        let isAllowed = Self.harmless.contains(operation)
        for number in [operation, isAllowed ? 0 : -1, 0] { xdr.put(number) }
        // The other field is an empty dictionary.
        let text = isAllowed ? "" : refusal
        for field in isTextFirst ? [text, ""] : ["", text] { xdr.put(string: field) }
        return xdr.bytes
    }

    /// Requests and responses both start with the sender's UUID.
    private func begin(_ request: inout XDRReader) throws(XDRError) -> XDRWriter {
        for _ in 0..<16 { _ = try request.uint32() }
        var xdr = XDRWriter()
        xdr.put(raw: id)
        return xdr
    }
}

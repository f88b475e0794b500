public import Formats

/// `gf_getspec_req` (rpc/xdr/src/glusterfs3-xdr.x).
public struct GetSpecRequest: Hashable, Sendable {
    public var flags: UInt32
    public var key: String
    public var minOpVersion: Int
    public var maxOpVersion: Int
    public var brickName: String?

    private static let keyBytesMax = 4_096
    private static let dictBytesMax = 64 << 10

    public init(from xdr: inout XDRReader) throws(XDRError) {
        flags = try xdr.uint32()
        key = try xdr.string(limit: Self.keyBytesMax)
        (minOpVersion, maxOpVersion) = (1, 1)
        // Old clients send no dict. A missing or damaged dict counts as op-version 1.
        let bytes = xdr.left > 0 ? try xdr.opaque(limit: Self.dictBytesMax) : []
        var request = self
        let read: Void? = try? GlusterDict.read(bytes) { key, value in
            if key.elementsEqual("min-op-version".utf8) {
                request.minOpVersion = Int(GlusterDict.text(value)) ?? 1
            } else if key.elementsEqual("max-op-version".utf8) {
                request.maxOpVersion = Int(GlusterDict.text(value)) ?? 1
            } else if key.elementsEqual("brick_name".utf8) {
                request.brickName = GlusterDict.text(value)
            }
        }
        if read != nil { self = request }
    }

    /// The request of a process whose highest op-version is `opVersion`.
    public static func query(_ key: String, opVersion: Int) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(UInt32(0))
        xdr.put(string: key)
        xdr.put(
            opaque: GlusterDict(texts: ["min-op-version": "1", "max-op-version": "\(opVersion)"])
                .bytes)
        return xdr.bytes
    }
}

/// `gf_getspec_rsp`. `op_ret` holds the length of the text.
public enum GetSpecReply: Hashable, Sendable {
    /// `servers` lists other volfile servers, each with its port. Since GlusterFS 8, clients fail
    /// over to them (glusterfsd-mgmt.c, `mgmt_getspec_cbk`).
    case volfile(String, servers: [String] = [])
    case failed(WireError)

    private static let textBytesMax = 16 << 20

    /// Returns the volfile in a response, or nil if the server has none for this client.
    public static func text(of body: ArraySlice<UInt8>) throws(XDRError) -> String? {
        var xdr = XDRReader(body)
        let length = try xdr.int32()
        _ = try xdr.int32()
        let text = try xdr.string(limit: textBytesMax)
        return length < 0 ? nil : text
    }

    public var bytes: [UInt8] {
        var xdr = XDRWriter()
        var dict: [UInt8] = []
        switch self {
        case .volfile(let text, let servers):
            xdr.put(Int32(text.utf8.count))
            xdr.put(Int32(0))
            xdr.put(string: text)
            if !servers.isEmpty {
                let list = servers.joined(separator: " ")
                dict = GlusterDict(texts: ["cluster.brick-vol-servers": list]).bytes
            }
        case .failed(let error):
            xdr.put(Int32(-1))
            xdr.put(error.rawValue)
            xdr.put(string: "")
        }
        xdr.put(opaque: dict)
        return xdr.bytes
    }
}

/// `gf_get_volume_info_req` and its reply: the volume's id as text.
public struct VolumeInfoRequest: Hashable, Sendable {
    public var volume: String

    public init(from xdr: inout XDRReader) throws(XDRError) {
        let dict = (try? GlusterDict(try xdr.opaque(limit: 64 << 10))) ?? GlusterDict()
        volume = dict.text("volname") ?? ""
    }

    /// A nil `id` means that the volume does not exist.
    public static func reply(id: String?) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(Int32(id == nil ? -1 : 0))
        xdr.put(id == nil ? WireError.notFound.rawValue : 0)
        xdr.put(string: id == nil ? "Volume does not exist" : "")
        xdr.put(opaque: id.map { GlusterDict(texts: ["volume_id": $0]).bytes } ?? [])
        return xdr.bytes
    }
}

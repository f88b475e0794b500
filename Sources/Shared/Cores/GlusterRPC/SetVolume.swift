public import Formats

/// `gf_setvolume_req` and its response (rpc/xdr/src/glusterfs3-xdr.x): a client's first call to a
/// brick. gd2 only uses it to find out which brick is listening on a port.
public enum SetVolume {
    private static let answerBytesMax = 64 << 10

    /// The credentials that the cluster's daemons authenticate with.
    public struct Credentials: Hashable, Sendable {
        public var name: String
        public var password: String

        public init(name: String, password: String) {
            self.name = name
            self.password = password
        }
    }

    /// A full request, which registers the caller as a client of the brick.
    public static func query(brick: String, by credentials: Credentials) -> [UInt8] {
        var xdr = XDRWriter()
        let fields = GlusterDict(texts: [
            "remote-subvolume": brick, "process-uuid": "gd2-brickd", "process-name": "gd2-brickd",
            "username": credentials.name, "password": credentials.password,
            "fops-version": "\(Programs.fops)",
        ])
        xdr.put(opaque: fields.bytes)
        return xdr.bytes
    }

    public static func isAccepted(_ body: ArraySlice<UInt8>) throws(XDRError) -> Bool {
        var xdr = XDRReader(body)
        return try xdr.int32() == 0
    }

    /// A probe. Without a `process-uuid`, the brick does not register the caller as a client.
    public static func query(brick: String) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(opaque: GlusterDict(texts: ["remote-subvolume": brick]).bytes)
        return xdr.bytes
    }

    /// Whether the process hosts the requested brick and is ready for clients. It reports
    /// `child_up` only in that case (glusterfs v10.3,
    /// xlators/protocol/server/src/server-handshake.c).
    public static func isServing(_ body: ArraySlice<UInt8>) throws(XDRError) -> Bool {
        var xdr = XDRReader(body)
        _ = try xdr.int32()
        _ = try xdr.int32()
        let answer = try xdr.opaque(limit: answerBytesMax)
        return (try? GlusterDict(answer))?.number("child_up") == 1
    }
}

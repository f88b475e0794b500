public import Formats

/// `gf_setvolume_req` and its answer (rpc/xdr/src/glusterfs3-xdr.x): a client's first call to a
/// brick. Here it only finds out which brick answers on a port.
public enum SetVolume {
    private static let answerBytesMax = 64 << 10

    /// What daemons of the cluster prove themselves with.
    public struct Credentials: Hashable, Sendable {
        public var name: String
        public var password: String

        public init(name: String, password: String) {
            self.name = name
            self.password = password
        }
    }

    /// That of a client, which the brick makes one of.
    public static func question(brick: String, by credentials: Credentials) -> [UInt8] {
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

    /// Without a `process-uuid` the brick makes no client of the caller.
    public static func question(brick: String) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(opaque: GlusterDict(texts: ["remote-subvolume": brick]).bytes)
        return xdr.bytes
    }

    /// Whether the process has the brick that it was asked for, ready for clients. It reports
    /// `child_up` of no other (glusterfs v10.3, xlators/protocol/server/src/server-handshake.c).
    public static func isServing(_ body: ArraySlice<UInt8>) throws(XDRError) -> Bool {
        var xdr = XDRReader(body)
        _ = try xdr.int32()
        _ = try xdr.int32()
        let answer = try xdr.opaque(limit: answerBytesMax)
        return (try? GlusterDict(answer))?.number("child_up") == 1
    }
}

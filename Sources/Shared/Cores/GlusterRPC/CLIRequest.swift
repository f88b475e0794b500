public import Formats

/// A read-only request of GlusterFS's CLI (rpc/xdr/src/cli1-xdr.x, cli/src/cli-rpc-ops.c).
public enum CLIRequest: Hashable, Sendable {
    case peers(includesSelf: Bool)
    case volume(String)
    /// `volume info all` fetches one volume per call. The name is nil in the first call.
    case volumeAfter(String?)
    case volumeNames
    case status(Status)
    case workDirectory
    case uuid

    /// The arguments of `volume status`.
    public struct Status: Hashable, Sendable {
        /// A set of `gf_cli_status_type` flags, which the response must repeat.
        public var command: Int
        /// Nil if the CLI requests the names of all started volumes.
        public var volume: String?
        /// `HOST:PATH`, if only one brick is requested.
        public var brick: String?

        public init(command: Int, volume: String?, brick: String? = nil) {
            self.command = command
            self.volume = volume
            self.brick = brick
        }

        public var isTasksOnly: Bool { command & 0xff == 0x40 }
        /// Whether the request is for `detail`, `clients` or another report from the bricks.
        public var isDetailed: Bool { command & 0xbf != 0 }
        /// The flag of the requested daemon, or 0.
        public var daemonFlag: Int { command & ~0x7ff }
    }

    private static let dictBytesMax = 8_192
    /// The name in ``failedListing``. No volume can have it.
    private static let invalidName = "/"

    /// Returns nil if the procedure is not read-only or an argument is missing.
    public static func decode(
        procedure: UInt32, from xdr: inout XDRReader
    ) throws(XDRError) -> CLIRequest? {
        switch procedure {
        case Programs.CLI.listFriends:
            let flags = try xdr.int32()
            return .peers(includesSelf: flags == 2)
        case Programs.CLI.getVolume:
            let dict = try arguments(&xdr)
            let name = dict?.text("volname")
            if dict?.number("flags") == 2, let name { return .volume(name) }
            return dict?.number("flags") == 3 && name != invalidName ? .volumeAfter(name) : nil
        case Programs.CLI.statusVolume:
            guard let dict = try arguments(&xdr), let command = dict.number("cmd") else {
                return nil
            }
            if command & 0x200 != 0 { return .status(Status(command: command, volume: nil)) }
            guard let name = dict.text("volname") else { return nil }
            return .status(Status(command: command, volume: name, brick: dict.text("brick")))
        case Programs.CLI.listVolume: return .volumeNames
        case Programs.CLI.getWorkDirectory: return .workDirectory
        case Programs.CLI.getUUID: return .uuid
        default: return nil
        }
    }

    /// Encodes a failure so that the CLI does not mistake it for an empty result.
    public func failure(_ message: String) -> [UInt8] {
        switch self {
        // With a count of 0, the CLI would report that the volume does not exist.
        case .volume: CLIReply.failure(message, values: ["count": "-1"])
        case .volumeAfter(.none): CLIReply.failure(message, values: Self.failedListing)
        case .volumeNames: CLIReply.failure(message, values: ["count": "0"])
        case .volumeAfter(.some), .peers, .status, .workDirectory, .uuid: CLIReply.failure(message)
        }
    }

    /// With `--xml`, the CLI prints an empty list and succeeds if its first call fails, but prints
    /// nothing and fails if a later call does (`gf_cli_get_next_volume`). This entry causes a
    /// second call, which ``decode(procedure:from:)`` rejects.
    private static var failedListing: [String: String] {
        var values = ["count": "1", "volume0.name": invalidName, "volume0.dist_count": "1"]
        for key in [
            "volume_id", "status", "snap_count", "brick_count", "replica_count", "arbiter_count",
            "disperse_count", "redundancy_count", "type", "transport", "opt_count",
        ] {
            values["volume0.\(key)"] = "0"
        }
        return values
    }

    private static func arguments(_ xdr: inout XDRReader) throws(XDRError) -> GlusterDict? {
        let bytes = try xdr.opaque(limit: dictBytesMax)
        return try? GlusterDict(bytes)
    }
}

/// Responses to GlusterFS's CLI.
public enum CLIReply {
    /// A successful `gf_cli_rsp`.
    public static func success(_ values: [String: String]) -> [UInt8] {
        encode(result: 0, error: 0, "", values)
    }

    /// A failed `gf_cli_rsp`. The CLI's other response types decode it as a failure too, because
    /// they start with the same fields.
    public static func failure(_ message: String, values: [String: String] = [:]) -> [UInt8] {
        encode(result: -1, error: WireError.notPermitted.rawValue, message, values)
    }

    /// The response to `volume info` for an unknown volume: EG_NOVOL of glusterd-errno.h.
    public static var noVolume: [UInt8] {
        encode(result: -1, error: 30_806, "Volume does not exist", ["count": "0"])
    }

    /// `gf1_cli_peer_list_rsp`.
    public static func peers(_ values: [String: String]) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(UInt64(0))
        xdr.put(opaque: GlusterDict(texts: values).bytes)
        return xdr.bytes
    }

    /// `gf1_cli_getwd_rsp`.
    public static func workDirectory(_ path: String) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(UInt64(0))
        xdr.put(string: path)
        return xdr.bytes
    }

    private static func encode(
        result: Int32, error: Int32, _ message: String, _ values: [String: String]
    ) -> [UInt8] {
        var xdr = XDRWriter()
        xdr.put(result)
        xdr.put(error)
        xdr.put(string: message)
        xdr.put(opaque: GlusterDict(texts: values).bytes)
        return xdr.bytes
    }
}

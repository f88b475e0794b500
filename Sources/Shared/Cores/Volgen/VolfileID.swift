public import GlusterModel
public import VolumeOptions

/// The volfile that a process requests in GETSPEC (`gf_getspec_req.key`). A leading `/` is ignored.
public enum VolfileID: Hashable, Sendable {
    case client(volume: String)
    /// `VOL.HOST.PATH` with the brick's path dashed. Volume names have no dot, host names may.
    /// `tls/VOL.HOST.PATH`: the brick has a listener for TLS, too.
    case brick(volume: String, rest: String, hasTLS: Bool = false)
    /// `shd/VOL`: a daemon's graph for one volume. `KIND/` covers all volumes on the node.
    case daemon(kind: String, volume: String)
    /// `client_per_brick/VOL.INDEX`: a client of a single brick.
    case brickClient(volume: String, index: Int)
    case unknown(String)

    /// GD1 refuses longer keys.
    public static let bytesMax = 255
    /// `glusterfs --thin-client` adds this to the volume's name (GlusterFS glusterfsd.c).
    public static let thinClientPrefix = "gfproxy-client/"

    public init(_ key: String) {
        let text = key.hasPrefix("/") ? String(key.dropFirst()) : key
        guard !text.isEmpty, text.utf8.count < Self.bytesMax else {
            self = .unknown(key)
            return
        }
        if let slash = text.firstIndex(of: "/") {
            let volume = text[text.index(after: slash)...]
            if key.hasPrefix(Self.thinClientPrefix) {
                self = .client(volume: String(volume.drop { $0 == "/" }.prefix { $0 != "." }))
                return
            }
            // Mounts request `snaps/NAME/VOL`, and snapd requests `snaps/NAME/ID/ID`.
            if text.hasPrefix(ServedSnapshot.prefix) {
                self = .client(
                    volume: ServedSnapshot.prefix + volume.prefix { $0 != "/" && $0 != "." })
                return
            }
            if text[..<slash] == Self.tls {
                self = Self.brick(volume, hasTLS: true) ?? .unknown(key)
                return
            }
            if text[..<slash] == Self.brickClients {
                self = Self.brickClient(String(volume)) ?? .unknown(key)
                return
            }
            self =
                slash == text.startIndex || volume.contains("/")
                ? .unknown(key) : .daemon(kind: String(text[..<slash]), volume: String(volume))
        } else if let dot = text.firstIndex(of: "."), text[dot...] != ".tcp",
            let brick = Self.brick(text[...], hasTLS: false)
        {
            self = brick
        } else {
            // mount.glusterfs appends the transport that `-o transport=` names.
            self = .client(volume: text.hasSuffix(".tcp") ? String(text.dropLast(4)) : text)
        }
    }

    private static let brickClients = "client_per_brick"
    private static let tls = "tls"

    private static func brick(_ text: Substring, hasTLS: Bool) -> VolfileID? {
        guard let dot = text.firstIndex(of: "."), !text.contains("/") else { return nil }
        return .brick(
            volume: String(text[..<dot]), rest: String(text[text.index(after: dot)...]),
            hasTLS: hasTLS)
    }

    private static func brickClient(_ rest: String) -> VolfileID? {
        let parts = rest.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 2, let index = Int(parts[1]), index >= 0 else { return nil }
        return .brickClient(volume: String(parts[0]), index: index)
    }

    /// Returns the volfile ID for a client of a single brick.
    public static func clientOnly(of brick: Brick, in volume: Volume) -> String {
        clientOnly(of: brick.index, in: "\(volume.head.volfileName)")
    }

    public static func clientOnly(of index: Int, in volume: String) -> String {
        "\(brickClients)/\(volume).\(index)"
    }

    /// The name of the volume that the ID refers to.
    public var volume: String? {
        switch self {
        case .client(let volume), .brick(let volume, _, _), .daemon(_, let volume),
            .brickClient(let volume, _):
            volume
        case .unknown: nil
        }
    }

    /// The id that a brick process is started with.
    public static func text(
        of brick: Brick, in volume: Volume, host: String, hasTLS: Bool = false
    ) -> String {
        (hasTLS ? tls + "/" : "") + "\(volume.head.volfileName).\(host).\(brick.path.dashed)"
    }

    /// Returns the ID of a multiplexed brick, which has the group in place of the host.
    public static func text(of brick: Brick, in volume: Volume, group: ProcessGroup) -> String {
        text(of: brick, in: volume, host: "\(group)")
    }

    /// Nil unless this is the ID of a multiplexed brick.
    public var group: ProcessGroup? {
        guard case .brick(_, let rest, _) = self else { return nil }
        return ProcessGroup(rest.prefix { $0 != "." })
    }
}

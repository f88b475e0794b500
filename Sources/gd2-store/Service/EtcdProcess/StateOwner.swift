import FoundationEssentials
import Glibc
import HostSystem

/// `place.json` records the machine that last used this state directory, so that a clone can be
/// detected. See docs/operators/nodes.md.
public struct StateOwner: Hashable, Sendable, Codable {
    public var schema = 1
    /// That machine's IP addresses at the time, excluding loopback.
    public var addresses: [String]
    /// The message to log if this machine may not use the node's identity. Nil if it may.
    public var refusal: String?
    /// HOST:PORT of the other machine that uses the identity. Nil without a refusal.
    public var duplicate: String?

    private enum CodingKeys: String, CodingKey {
        case schema, addresses, refusal
        case duplicate = "rival"
    }

    public init(addresses: [String], refusal: String? = nil, duplicate: String? = nil) {
        self.addresses = addresses
        self.refusal = refusal
        self.duplicate = duplicate
    }

    private static func path(_ stateDirectory: String) -> String { stateDirectory + "/place.json" }

    /// Locked by gd2-store once it has claimed the node's identity. The etcd runner waits for this.
    public static func serving(_ stateDirectory: String) -> ProcessLock {
        ProcessLock(path: stateDirectory + "/serving.lock")
    }

    /// Returns nil if the file is missing or unreadable. This machine then counts as a different
    /// one.
    public static func load(_ stateDirectory: String) -> StateOwner? {
        guard let bytes = try? DurableFile.read(path(stateDirectory), atMost: 1 << 20) else {
            return nil
        }
        return try? JSONDecoder().decode(StateOwner.self, from: Data(bytes))
    }

    /// Why the file is unreadable. Nil if it is readable or does not exist.
    public static func damage(_ stateDirectory: String) -> String? {
        let path = path(stateDirectory)
        do {
            guard let bytes = try DurableFile.read(path, atMost: 1 << 20) else { return nil }
            _ = try JSONDecoder().decode(StateOwner.self, from: Data(bytes))
            return nil
        } catch { return "\(error)" }
    }

    /// Does nothing if the content is unchanged.
    public func save(_ stateDirectory: String) throws {
        if Self.load(stateDirectory) == self { return }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try DurableFile.replace(Self.path(stateDirectory), with: Array(try encoder.encode(self)))
    }

    /// Whether this machine has all of the addresses.
    public func isHere(_ own: Set<String>) -> Bool { own.isSuperset(of: addresses) }

    /// Whether `address` is one of this machine's, found without a netlink socket.
    public static func isOwn(_ address: String) -> Bool {
        var hints = addrinfo()
        hints.ai_flags = AI_NUMERICHOST | AI_PASSIVE
        hints.ai_socktype = Int32(SOCK_DGRAM.rawValue)
        var found: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(address, "0", &hints, &found) == 0, let first = found else {
            return false
        }
        defer { freeaddrinfo(found) }
        let descriptor = socket(
            first.pointee.ai_family, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        return bind(descriptor, first.pointee.ai_addr, first.pointee.ai_addrlen) == 0
    }
}

/// Whether the runner may start etcd. Two etcd processes with the same member ID can lose
/// acknowledged writes.
public enum EtcdGate: Hashable, Sendable {
    case open
    /// Holds the message to log.
    case closed(String)

    /// How long to wait for gd2-store on the machine that last used the state. Other nodes need
    /// this etcd's vote even if the local gd2-store is broken.
    public static let storeWait = Duration.seconds(10)

    /// `isServed` is true if gd2-store is running and has claimed the identity. `isHere` is true if
    /// this machine has the addresses in `place`.
    public static func now(
        _ place: StateOwner?, isServed: Bool, isHere: Bool, waited: Duration
    ) -> EtcdGate {
        if let refusal = place?.refusal { return .closed(refusal) }
        if isServed { return .open }
        guard let place else { return .closed("waiting for gd2-store") }
        guard isHere else {
            return .closed(
                "waiting for gd2-store to check whether this machine was cloned from another node, "
                    + "because gd2's state directory was last used with different IP addresses "
                    + "(\(place.addresses.joined(separator: " ")))"
            )
        }
        return waited < storeWait ? .closed("waiting for gd2-store") : .open
    }
}

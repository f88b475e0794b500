import Crypto
import Feature
import Formats
import FoundationEssentials
import StoreAPI

/// The hashes of credential values that must not be used again. The ledger only grows, so copies
/// can be merged in any order, and the nodes' copies repair a restored store.
struct CredentialLedger: Hashable, Sendable, Codable {
    var schema = 1
    /// Values that a thief may have, each with the time of its entry in seconds since 1970.
    private(set) var exposed: [String: Int64] = [:]
    /// Values that were replaced or revoked.
    private(set) var retired: [String: Int64] = [:]
    /// The latest theft.
    var theft: Theft?

    static func key(_ keys: StoreKeys) -> String { keys.secrets(reader: "gd2-rest") + "ledger" }

    /// The theft whose credentials can still read the store, if any.
    var openTheft: Theft? { theft?.phase == .contained ? nil : theft }

    func isExposed(_ credential: Credential) -> Bool {
        !exposed.isEmpty && credential.hashes.contains { exposed[$0] != nil }
    }

    func isRetired(_ credential: Credential) -> Bool {
        !retired.isEmpty && credential.hashes.contains { retired[$0] != nil }
    }

    mutating func expose(_ credentials: [Credential], at seconds: Int64 = Date.nowMs / 1_000) {
        exposed = Self.union(exposed, Self.entries(credentials, seconds))
    }

    mutating func retire(_ credentials: [Credential], at seconds: Int64 = Date.nowMs / 1_000) {
        retired = Self.union(retired, Self.entries(credentials, seconds))
    }

    mutating func merge(_ other: CredentialLedger) {
        exposed = Self.union(exposed, other.exposed)
        retired = Self.union(retired, other.retired)
        if let newer = other.theft, theft?.precedes(newer) != false { theft = newer }
    }

    private static func entries(_ credentials: [Credential], _ seconds: Int64) -> [String: Int64] {
        var entries: [String: Int64] = [:]
        for hash in credentials.flatMap({ $0.hashes }) { entries[hash] = seconds }
        return entries
    }

    private static func union(_ one: [String: Int64], _ other: [String: Int64]) -> [String: Int64] {
        var all = one.merging(other) { max($0, $1) }
        guard all.count > Limits.ledgerEntriesMax else { return all }
        let oldestFirst = all.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
        for entry in oldestFirst.dropLast(Limits.ledgerEntriesMax) { all[entry.key] = nil }
        return all
    }
}

/// The progress of locking a stolen disk out of the store.
///
///     removing ──machines are gone──▶ rotating ──CAs are new──▶ contained
struct Theft: Hashable, Sendable, Codable {
    enum Phase: Int, Sendable, Codable {
        case removing, rotating, contained
    }

    var name: String
    /// Grows with each report, even if the clock does not.
    var reportedMs: Int64
    var phase = Phase.removing
    /// The ``Peer/installation`` of each stolen node, by peer ID.
    var machines: [String: Int64] = [:]

    func precedes(_ other: Theft) -> Bool {
        (reportedMs, phase.rawValue) < (other.reportedMs, other.phase.rawValue)
    }
}

extension Credential {
    /// Omits the subject, so that a value stays exposed under another name.
    fileprivate var hashes: [String] {
        versions.map { version in
            String(SHA256.hash(data: Data("\(kind):\(version)".utf8)).hexadecimal.prefix(16))
        }
    }
}

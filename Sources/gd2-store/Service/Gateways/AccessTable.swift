import GlusterModel
import StoreAPI

/// What each program may read and write in the store. Every new key needs an entry here.
struct AccessTable: Sendable {
    static let programs: Set<String> = ["admin", "gd2-rest", "gd2-pmap", "gd2-brickd"]
    /// The programs whose permissions another node's gd2-store gets.
    static let programsOfPeers: Set<String> = ["gd2-store", "gd2-rest", "gd2-pmap", "gd2-brickd"]

    /// An etcd key range. `end` is empty for a single key, and `[0]` for all keys from `start`.
    struct KeyRange: Hashable {
        var start: [UInt8]
        var end: [UInt8]
    }

    private let prefix: String
    private let readable: [String: [String]]
    private let writable: [String: [String]]

    init(keys: StoreKeys, peer: PeerID) {
        prefix = keys.prefix
        let cluster = [
            keys.prefix + "cluster/", keys.peers, keys.prefix + "names/", keys.volumes,
            keys.prefix + "options/", keys.reported, keys.alive,
        ]
        readable = [
            "admin": [keys.prefix],
            "gd2-rest": cluster + [
                keys.transactions, keys.jobs, keys.requests, keys.locks, keys.sessions,
                keys.events, keys.webhooks, keys.audit, keys.secrets(reader: "gd2-rest"),
                keys.features,
            ],
            // The records of features can contain password hashes.
            "gd2-pmap": cluster + [keys.secrets(reader: "gd2-pmap")],
            "gd2-brickd": cluster + [
                keys.transactions, keys.secrets(reader: "gd2-brickd"), keys.features,
            ],
            // Another node's gd2-store, which checks the permissions of its own callers.
            "gd2-store": [keys.prefix],
        ]
        writable = [
            "admin": [keys.prefix],
            "gd2-rest": [
                keys.secrets(reader: "gd2-rest"),
                keys.prefix + "names/", keys.volumes, keys.prefix + "options/", keys.features,
                keys.https,
                keys.transactions, keys.jobs, keys.requests, keys.locks, keys.sessions,
                keys.events, keys.webhooks, keys.audit,
            ],
            "gd2-brickd": [
                keys.events(by: peer),
                keys.reported(by: peer), keys.pendingCleanups(of: peer), keys.fences(of: peer),
                keys.glusterAuthority,
            ],
            // A node writes its own addresses and liveness key. Removals, tokens and CA rotation
            // requests are written by whichever node receives the request. Only members write the
            // CAs themselves, through their local etcd.
            "gd2-store": [
                keys.peers, keys.alive(peer), keys.tokens, keys.leavingPeers, keys.removedPeers,
                keys.rotationRequest, keys.builds, keys.schemaVersion, keys.events(by: peer),
            ],
        ]
    }

    /// Returns why `programs` may not read `range`, or nil if one of them may.
    func refusal(reading range: KeyRange, by programs: Set<String>) -> String? {
        allows(readable, range, programs) ? nil : refusal("read", range, programs)
    }

    func refusal(writing range: KeyRange, by programs: Set<String>) -> String? {
        allows(writable, range, programs) ? nil : refusal("write", range, programs)
    }

    func mayGrantLeases(_ programs: Set<String>) -> Bool {
        !programs.isDisjoint(with: ["admin", "gd2-rest", "gd2-store"])
    }

    private func allows(
        _ table: [String: [String]], _ range: KeyRange, _ programs: Set<String>
    ) -> Bool {
        programs.contains { program in
            (table[program] ?? []).contains { Self.prefix($0, contains: range) }
        }
    }

    private func refusal(
        _ verb: String, _ range: KeyRange, _ programs: Set<String>
    ) -> String {
        let key = String(decoding: range.start, as: UTF8.self)
        let who = programs.sorted().joined(separator: ", ")
        guard key.hasPrefix(prefix) else {
            return
                "\(who) is not allowed to \(verb) \(key): this cluster's keys are under \(prefix)"
        }
        return "\(who) is not allowed to \(verb) \(key)"
            + "\(range.end.isEmpty ? "" : " and subsequent keys")"
    }

    private static func prefix(_ prefix: String, contains range: KeyRange) -> Bool {
        let first = Array(prefix.utf8)
        guard !range.start.lexicographicallyPrecedes(first), range.start.starts(with: first)
        else { return false }
        guard !range.end.isEmpty else { return true }
        // [0] means that the range has no upper bound.
        guard range.end != [0] else { return false }
        let limit = StoreKeys.rangeEnd(prefix)
        return range.end == limit || range.end.lexicographicallyPrecedes(limit)
    }
}

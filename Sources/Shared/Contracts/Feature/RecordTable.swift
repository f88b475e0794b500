import FoundationEssentials
public import GD2Error
public import StoreSchema

/// Records of one type, stored as JSON in a feature's settings. Inside
/// ``VolumeCore/exclusively(_:_:)``, every write compares the lock's token.
public struct RecordTable<Record: Codable & Sendable>: Sendable {
    /// The table's path below `features/settings/`.
    public let name: String
    private let gate: FeatureGate?
    private let advice: String
    private let isPlainText: Bool

    /// `gate` must be open to list the records. `advice` is the next step for a damaged record.
    /// With `isPlainText`, each record must encode as a string, and is stored without JSON quoting.
    public init(
        _ name: String, gate: FeatureGate? = nil, advice: String? = nil, isPlainText: Bool = false
    ) {
        self.name = name
        self.isPlainText = isPlainText
        self.gate = gate
        self.advice = advice ?? "repair or delete that key under features/settings/"
    }

    /// Throws if a record is damaged.
    public func all(_ core: any VolumeCore) async throws(GD2Error) -> [String: Record] {
        if let gate { try await core.require(gate) }
        return try decode(await core.settings(name))
    }

    /// Returns the records that were written in the store's current epoch. Use this for records
    /// that request work.
    public func current(_ core: any VolumeCore) async throws(GD2Error) -> [String: Record] {
        if let gate { try await core.require(gate) }
        let restored = try await core.restoredSettings(name)
        let settings = try await core.settings(name)
        return try decode(settings.filter { !restored.contains($0.key) })
    }

    /// Nil removes the record. A damaged record can be removed, but not overwritten.
    public func set(_ key: String, _ record: Record?, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        if record != nil, let old = try await core.settings(name)[key] {
            _ = try decode(old, at: key)
        }
        let text = try encode(record, at: key)
        try await core.setSettings([key: text], name)
    }

    public func decode(_ settings: [String: String]) throws(GD2Error) -> [String: Record] {
        var records: [String: Record] = [:]
        for (key, text) in settings { records[key] = try decode(text, at: key) }
        return records
    }

    /// A record that fails `isValid` counts as damaged.
    public func decode(
        _ text: String, at key: String, if isValid: (Record) -> Bool = { _ in true }
    ) throws(GD2Error) -> Record {
        let json: Data? = isPlainText ? (try? JSONEncoder().encode(text)) : Data(text.utf8)
        // The decoder's error could quote a secret.
        guard let json, let record = try? JSONDecoder().decode(Record.self, from: json),
            isValid(record)
        else {
            throw GD2Error(
                .internal, "record \(name)/\(key) in the store (etcd) is damaged; \(advice)")
        }
        return record
    }

    /// Returns the value for ``VolumeCore/setSettings(_:_:)``, which can change several tables
    /// atomically.
    public func encode(_ record: Record?, at key: String) throws(GD2Error) -> String? {
        guard let record else { return nil }
        guard let json = try? JSONEncoder().encode(record) else {
            throw GD2Error(.internal, "cannot encode record \(name)/\(key) for the store (etcd)")
        }
        if isPlainText, let text = try? JSONDecoder().decode(String.self, from: json) {
            return text
        }
        return String(decoding: json, as: UTF8.self)
    }
}

extension RecordTable where Record: Equatable {
    /// Adds the settings that turn `old` into `new` to `changes`, with `prefix` before each key.
    public func add(
        _ new: [String: Record], over old: [String: Record], prefix: String,
        to changes: inout [String: String?]
    ) throws(GD2Error) {
        for key in Set(new.keys).union(old.keys) where new[key] != old[key] {
            let text = try encode(new[key], at: key)
            changes[prefix + key] = .some(text)
        }
    }
}

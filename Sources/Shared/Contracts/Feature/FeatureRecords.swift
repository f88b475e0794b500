import FoundationEssentials
public import GD2Error
public import GlusterModel

extension VolumeCore {
    /// Returns the feature's records for the volume, decoded from JSON.
    public func records<Record: Decodable>(
        _ type: Record.Type, _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: Record] {
        try decoded(type, await storedRecords(feature, of: volume))
    }

    /// As ``storeRecords(_:_:of:)``.
    public func setRecords(
        _ changes: [String: (some Encodable)?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {
        var encoded: [String: [UInt8]?] = [:]
        for (key, record) in changes {
            guard let record else {
                encoded[key] = .some(nil)
                continue
            }
            do { encoded[key] = Array(try JSONEncoder().encode(record)) } catch {
                throw GD2Error(
                    .internal,
                    "cannot encode the \(feature) feature's data for the store (etcd): \(error)")
            }
        }
        try await storeRecords(encoded, feature, of: volume)
    }
}

extension NodeTools {
    /// Returns the feature's records for the volume, decoded from JSON.
    public func records<Record: Decodable>(
        _ type: Record.Type, _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: Record] {
        try decoded(type, await storedRecords(feature, of: volume))
    }
}

private func decoded<Record: Decodable>(
    _ type: Record.Type, _ records: [String: [UInt8]]
) throws(GD2Error) -> [String: Record] {
    var found: [String: Record] = [:]
    for (key, record) in records {
        do { found[key] = try JSONDecoder().decode(type, from: Data(record)) } catch {
            throw GD2Error(.internal, "cannot decode store record \(key): \(error)")
        }
    }
    return found
}

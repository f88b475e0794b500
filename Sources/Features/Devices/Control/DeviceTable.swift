import Feature
import FeatureModel
import FoundationEssentials
import GD2Error

/// A table of records of one type, stored as JSON in the cluster settings.
struct DeviceTable<Record: Codable & Sendable>: Sendable {
    let name: String

    func all(_ core: any VolumeCore) async throws(GD2Error) -> [String: Record] {
        try await core.require(.devices)
        var records: [String: Record] = [:]
        for (key, text) in try await core.settings(name) {
            do { records[key] = try JSONDecoder().decode(Record.self, from: Data(text.utf8)) } catch
            {
                throw GD2Error(
                    .internal, "cannot decode store record \(key) in table \(name): \(error)")
            }
        }
        return records
    }

    /// Passing nil removes the record.
    func set(_ key: String, _ record: Record?, _ core: any VolumeCore) async throws(GD2Error) {
        var text: String?
        do {
            text = try record.map { String(decoding: try JSONEncoder().encode($0), as: UTF8.self) }
        } catch {
            throw GD2Error(
                .internal, "cannot encode store record \(key) in table \(name): \(error)")
        }
        try await core.setSettings([key: text], name)
    }
}

extension Device {
    static let table = DeviceTable<Device>(name: feature)
}

import Feature
import FeatureModel
import StoreSchema

typealias DeviceTable<Record: Codable & Sendable> = RecordTable<Record>

extension RecordTable {
    /// A table behind the feature gate of devices.
    init(name: String) { self.init(name, gate: FeatureGate.devices) }
}

extension Device {
    static let table = DeviceTable<Device>(name: feature)
}

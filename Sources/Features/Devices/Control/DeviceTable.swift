import Feature
import FeatureModel
import StoreSchema

typealias DeviceTable<Record: Codable & Sendable> = RecordTable<Record>

extension RecordTable {
    /// A table behind the feature gate of devices.
    init(name: String) { self.init(name, gate: FeatureGate.devices) }
}

extension Device {
    /// gd2-store's `PeerRemoval` relies on this name, and on keys that start with the peer ID.
    static let table = DeviceTable<Device>(name: feature)
}

import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import RESTAPI

extension DeviceCapacity {
    static let route: FeatureRoute = API.deviceCapacity.read { _, core in
        try await DeviceCapacity.sum(core)
    }

    static func sum(_ core: any VolumeCore) async throws(GD2Error) -> DeviceCapacity {
        let inventory = try await DeviceInventory(core)
        let entries = inventory.entries.values.filter { $0.device.state != .failed }
        let usages = await core.deviceUsage(of: entries.map(\.device))
        var capacity = DeviceCapacity()
        capacity.devices = entries.count
        for entry in entries {
            let size = entry.device.bytes
            capacity.total &+= size
            capacity.allocated &+= entry.promised
            guard let usage = usages[entry.device.key], usage.problem == nil,
                usage.isInactive != true
            else {
                capacity.unmeasured += 1
                continue
            }
            // A directory's size is 95% of the space that was free when it was added (see
            // `DeviceSetup`), so older files in its file system are part of neither figure.
            let whenEmpty: UInt64 = entry.device.kind == .lvm ? size : size &+ size / 19
            let used: UInt64 = whenEmpty - min(whenEmpty, usage.free)
            capacity.used = (capacity.used ?? 0) &+ used
        }
        return capacity
    }
}

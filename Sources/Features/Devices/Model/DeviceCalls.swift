package import Feature
package import FeatureAPI

/// The calls that gd2-rest makes to the node of a device.
package enum DeviceCalls {
    package static let setUp = NodeAction<DeviceSetup, DeviceSetup.Outcome>("devices.set-up")
    package static let release = NodeAction<Device, Bool>("devices.release")
    /// The result is keyed by `Device.key`.
    package static let usage = NodeQuery<[Device], [String: DeviceUsage]>("devices.usage")
    /// The whole disks in a directory, each listed under only one name.
    package static let disks = NodeQuery<String, [String]>("devices.disks")
    /// The argument is the node's devices.
    package static let scan = NodeQuery<[Device], [DiskInfo]>("devices.scan", timeout: .seconds(40))
    package static let health = NodeQuery<Bool, DiskReport>("devices.health")
}

/// A request to set up a node's disk or directory as a device.
package struct DeviceSetup: Sendable, Codable {
    package var path: String
    /// Detected automatically if nil.
    package var kind: Device.Kind?
    package var mayWipe: Bool
    package var isPlan: Bool
    /// The node's devices.
    package var others: [Device]
    /// True if every node supports ZFS devices. Nil in requests from older versions.
    package var allowsZFS: Bool?

    package struct Outcome: Sendable, Codable {
        package var device: Device
        /// What is, or was, on the disk.
        package var content: String?

        package init(device: Device, content: String? = nil) {
            (self.device, self.content) = (device, content)
        }
    }

    package init(path: String, mayWipe: Bool = false, isPlan: Bool = false, others: [Device]) {
        (self.path, self.mayWipe, self.isPlan, self.others) = (path, mayWipe, isPlan, others)
    }
}

/// The current usage and health of a device.
package struct DeviceUsage: Hashable, Sendable, Codable {
    /// The number of unused bytes.
    package var free: UInt64 = 0
    /// The data or metadata usage, whichever is higher.
    package var percent = 0
    package var problem: String?
    /// False if the node did not report the usage. `problem` has the reason.
    package var isKnown = true
    /// True if the node is reachable, but could not query the device.
    package var didQueryFail: Bool?
    /// LVM does not report the usage of an inactive pool, so `free` is only an upper bound.
    package var isInactive: Bool?
    /// The models and serial numbers of its disks, from when the device last worked.
    package var disk: String?

    package init(problem: String, isKnown: Bool = true) {
        (self.problem, self.isKnown) = (problem, isKnown)
    }
    package init(free: UInt64, percent: Int) { (self.free, self.percent) = (free, percent) }
}

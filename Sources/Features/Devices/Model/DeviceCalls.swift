package import Feature

/// The calls that gd2-rest makes to the node of a device.
package enum DeviceCalls {
    package static let setUp = NodeAction<DeviceSetup, DeviceSetup.Outcome>("devices.set-up")
    package static let release = NodeAction<Device, Bool>("devices.release")
    /// By their keys.
    package static let usage = NodeQuery<[Device], [String: DeviceUsage]>("devices.usage")
    /// The whole disks in a folder, each by one name.
    package static let disks = NodeQuery<String, [String]>("devices.disks")
}

/// Makes a device of a disk or folder of a node.
package struct DeviceSetup: Sendable, Codable {
    package var path: String
    /// Nil: by what it is.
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

/// How a device is now.
package struct DeviceUsage: Hashable, Sendable, Codable {
    /// Bytes that are not written.
    package var free: UInt64 = 0
    /// Of its data or its metadata, whichever is fuller.
    package var percent = 0
    package var problem: String?
    /// False: its node did not say, and `problem` tells why.
    package var isKnown = true
    /// True if the node is reachable, but could not query the device.
    package var didQueryFail: Bool?
    /// LVM does not report the usage of an inactive pool, so `free` is only an upper bound.
    package var isInactive: Bool?

    package init(problem: String, isKnown: Bool = true) {
        (self.problem, self.isKnown) = (problem, isKnown)
    }
    package init(free: UInt64, percent: Int) { (self.free, self.percent) = (free, percent) }
}

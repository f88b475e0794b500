public import RESTAPI

/// The space on all devices that are not marked as failed. Every replica counts.
public struct DeviceCapacity: Hashable, Sendable, Codable {
    /// Number of devices.
    public var devices = 0
    /// Size of the devices, in bytes.
    public var total: UInt64 = 0
    /// Bytes that are allocated to bricks. With overcommit, this can exceed `total`.
    public var allocated: UInt64 = 0
    /// Bytes in use, including snapshots and the trash. Absent if no device could be measured.
    public var used: UInt64?
    /// Number of devices whose usage is unknown, and therefore missing from `used`.
    public var unmeasured = 0

    public init() {}
}

extension API {
    public static let deviceCapacity = APIRoute<Void, Void, DeviceCapacity>(
        "DeviceCapacity", .get, "/v1/device-capacity",
        "Get the total, allocated and used space of all devices.")
}

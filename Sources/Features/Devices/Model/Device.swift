package import GlusterModel

/// The stored record of a node's disk or directory. Its bricks are derived from the volumes.
package struct Device: Hashable, Sendable, Codable {
    package static let feature = "devices"
    /// The prefix of mount points, followed by the volume group and logical volume. It is outside
    /// `/var/lib/gd2`, which gd2's systemd units hide.
    package static let thinMounts = "/srv/gd2-bricks/"

    package enum Kind: String, Sendable, Codable, CaseIterable {
        case lvm, btrfs, xfs, loop, zfs

        package var takesSnapshots: Bool { self == .lvm || self == .btrfs || self == .zfs }
    }

    package enum State: String, Sendable, Codable, CaseIterable { case enabled, disabled, failed }

    package var peer: PeerID
    package var path: String
    package var kind: Kind
    package var bytes: UInt64
    /// The LVM volume group, which identifies the disk even if its name changes after a reboot.
    package var group: String?
    /// The model and serial number that an LVM device's disk had when it was added.
    package var disk: String?
    package var state = State.enabled
    package var tags: [String] = []
    /// The limit on total brick size, as a multiple of the device size.
    package var overcommit = 1.0

    package init(peer: PeerID, path: String, kind: Kind, bytes: UInt64, group: String? = nil) {
        (self.peer, self.path, self.kind) = (peer, path, kind)
        (self.bytes, self.group) = (bytes, group)
    }

    package var key: String { Self.key(peer, path) }
    package static func key(_ peer: PeerID, _ path: String) -> String { "\(peer)\(path)" }

    /// The maximum total size of the device's bricks.
    package var limit: UInt64 { UInt64(min(Double(bytes) * overcommit, 0x1p62)) }

    /// The path of a new brick. `number` is unique on the device.
    package func brickPath(_ number: UInt32) -> String {
        let directory = "\(group.map { Self.thinMounts + $0 } ?? path)/brick-\(number)"
        return kind == .btrfs ? directory : directory + "/brick"
    }
}

extension Brick {
    package var deviceKey: String? { space.map { Device.key(peer, $0.device) } }
}

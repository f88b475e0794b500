package import GlusterModel

/// A disk or folder of a node, as the store has it. What is on it follows from the volumes.
package struct Device: Hashable, Sendable, Codable {
    package static let feature = "devices"
    /// Followed by group and volume. Not below `/var/lib/gd2`, which the units of gd2 hide.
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
    /// Its volume group, by which LVM finds the disk whatever that is called after a reboot.
    package var group: String?
    package var state = State.enabled
    package var tags: [String] = []
    /// Its bricks may have so many times its size.
    package var overcommit = 1.0

    package init(peer: PeerID, path: String, kind: Kind, bytes: UInt64, group: String? = nil) {
        (self.peer, self.path, self.kind) = (peer, path, kind)
        (self.bytes, self.group) = (bytes, group)
    }

    package var key: String { Self.key(peer, path) }
    package static func key(_ peer: PeerID, _ path: String) -> String { "\(peer)\(path)" }

    /// What its bricks may have together.
    package var limit: UInt64 { UInt64(min(Double(bytes) * overcommit, 0x1p62)) }

    /// The path of a new brick. `number` is unique on the device.
    package func brickPath(_ number: UInt32) -> String {
        let folder = "\(group.map { Self.thinMounts + $0 } ?? path)/brick-\(number)"
        return kind == .btrfs ? folder : folder + "/brick"
    }
}

extension Brick {
    package var deviceKey: String? { space.map { Device.key(peer, $0.device) } }
}

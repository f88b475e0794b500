import Feature
import FoundationEssentials
import GD2Error
import GlusterModel

/// A disk or folder of a node, as the store has it. What is on it follows from the volumes.
struct Device: Hashable, Sendable, Codable {
    static let feature = "devices"

    enum Kind: String, Sendable, Codable, CaseIterable {
        case lvm, btrfs, xfs, loop, zfs

        var takesSnapshots: Bool { self == .lvm || self == .btrfs || self == .zfs }
    }

    enum State: String, Sendable, Codable, CaseIterable { case enabled, disabled, failed }

    var peer: PeerID
    var path: String
    var kind: Kind
    var bytes: UInt64
    /// Its volume group, by which LVM finds the disk whatever that is called after a reboot.
    var group: String?
    var state = State.enabled
    var tags: [String] = []
    /// Its bricks may have so many times its size.
    var overcommit = 1.0

    var key: String { Self.key(peer, path) }
    static func key(_ peer: PeerID, _ path: String) -> String { "\(peer)\(path)" }

    /// What its bricks may have together.
    var limit: UInt64 { UInt64(min(Double(bytes) * overcommit, 0x1p62)) }

    /// The path of a new brick. `number` is unique on the device.
    func brickPath(_ number: UInt32) -> String {
        let folder = "\(group.map { ThinPool.mounts + $0 } ?? path)/brick-\(number)"
        return kind == .btrfs ? folder : folder + "/brick"
    }
}

extension RawRepresentable<String> where Self: CaseIterable {
    /// In any letter case. `what`: the name of the field.
    static func named(_ text: String, _ what: String) throws(GD2Error) -> Self {
        if let value = Self(rawValue: text.lowercased()) { return value }
        let known = allCases.map(\.rawValue).joined(separator: ", ")
        throw GD2Error(.invalid, "\(what) \"\(text.prefix(50))\" is none of \(known)")
    }
}

/// Records of one type among the settings of the cluster, as JSON.
struct Shelf<Record: Codable & Sendable>: Sendable {
    let name: String

    func all(_ core: any VolumeCore) async throws(GD2Error) -> [String: Record] {
        try await core.require(.devices)
        var records: [String: Record] = [:]
        for (key, text) in try await core.settings(name) {
            do { records[key] = try JSONDecoder().decode(Record.self, from: Data(text.utf8)) } catch
            {
                throw GD2Error(.internal, "record \(key) of \(name) cannot be read: \(error)")
            }
        }
        return records
    }

    /// Nil removes it.
    func set(_ key: String, _ record: Record?, _ core: any VolumeCore) async throws(GD2Error) {
        var text: String?
        do {
            text = try record.map { String(decoding: try JSONEncoder().encode($0), as: UTF8.self) }
        } catch {
            throw GD2Error(.internal, "record \(key) of \(name) cannot be written: \(error)")
        }
        try await core.setSettings([key: text], name)
    }
}

extension Device {
    static let shelf = Shelf<Device>(name: feature)
}

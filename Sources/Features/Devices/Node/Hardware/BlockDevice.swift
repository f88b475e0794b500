import Feature
import FoundationEssentials
import GD2Error

/// A disk, partition or mapped device, as lsblk(8) reports it.
struct BlockDevice: Sendable, Decodable {
    enum CodingKeys: String, CodingKey, CaseIterable {
        case name, type, size, model, serial, uuid, label, children
        case number = "maj:min"
        case isReadOnly = "ro"
        case transport = "tran"
        case content = "fstype"
        case partitionTable = "pttype"
        case mountPoint = "mountpoint"
    }

    var name: String
    var type: String?
    var size: UInt64?
    var model: String?
    var serial: String?
    var uuid: String?
    var label: String?
    var children: [BlockDevice]?
    var number: String?
    var isReadOnly: Bool?
    var transport: String?
    var content: String?
    var partitionTable: String?
    var mountPoint: String?

    /// Returns all disks, or the one at `path`. gd2-brickd's sandbox hides them.
    static func list(_ path: String? = nil, on node: any NodeTools) async throws(GD2Error)
        -> [BlockDevice]
    {
        struct Listing: Decodable { var blockdevices: [BlockDevice] }
        let columns = CodingKeys.allCases.filter { $0 != .children }.map {
            $0.rawValue.uppercased()
        }
        var arguments = ["--json", "--bytes", "--paths", "-o", columns.joined(separator: ",")]
        if let path { arguments.append(path) }
        let json = try await node.runChecked(
            "/bin/lsblk", arguments, within: DiskLimits.toolDeadline
        ).output
        guard let listing = try? JSONDecoder().decode(Listing.self, from: Data(json.utf8)) else {
            throw GD2Error(.unavailable, "cannot parse the output of lsblk: \(json.prefix(200))")
        }
        return listing.blockdevices
    }

    /// This device and everything that is built on it.
    var tree: [BlockDevice] { [self] + (children ?? []).flatMap(\.tree) }

    /// The model and serial number, or nil if the disk reports neither.
    var identity: String? {
        let parts: [String?] = [Self.unpadded(model), Self.unpadded(serial).map { "serial \($0)" }]
        return Self.unpadded(parts.compactMap(\.self).joined(separator: ", "))
    }

    static func unpadded(_ text: String?) -> String? {
        let parts = (text ?? "").prefix(200).split(whereSeparator: \.isWhitespace)
        return parts.isEmpty ? nil : parts.joined(separator: " ")
    }

    /// Names all disks below a file system. The members of btrfs share a UUID, and those of ZFS
    /// have their pool's name as a label.
    static func identity(of mount: DiskMount, among disks: [BlockDevice]) -> String? {
        let all = disks.flatMap(\.tree)
        let own = all.first { $0.number == mount.number } ?? all.first { $0.name == mount.source }
        let pool = String(mount.source.prefix { $0 != "/" })
        func isMember(_ part: BlockDevice) -> Bool {
            guard let own else { return part.content == "zfs_member" && part.label == pool }
            if part.name == own.name { return true }
            return own.content == "btrfs" && own.uuid != nil && part.uuid == own.uuid
        }
        let names = Set(disks.filter { $0.tree.contains(where: isMember) }.compactMap(\.identity))
        return names.isEmpty ? nil : names.sorted().joined(separator: "; ")
    }
}

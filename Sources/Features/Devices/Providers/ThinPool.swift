import Feature
import GD2Error
import GlusterModel
import TextLines

/// A disk with a volume group and one thin pool; each brick has a thin volume with XFS
/// (lvmthin(7)).
struct ThinPool: Provider {
    /// Followed by group and volume. Not below `/var/lib/gd2`, which the units of gd2 hide.
    static let mounts = "/srv/gd2-bricks/"
    static let pool = "pool"

    let node: any NodeTools

    /// `GROUP/VOLUME`.
    private func name(_ space: Space) -> String {
        space.folder.split(separator: "/").suffix(2).joined(separator: "/")
    }

    func make(_ space: Space) async throws(GD2Error) {
        let parts = name(space).split(separator: "/").map(String.init)
        if try await size(of: space) == nil {
            try await run(
                "/sbin/lvcreate", "--yes", "--virtualsize", "\(space.bytes)b", "--thinpool",
                "\(parts[0])/\(Self.pool)", "--name", parts[1])
        }
        try await format("/dev/\(name(space))")
        try await run("/bin/mkdir", "-p", space.folder)
        try await mount(space)
        try await run("/bin/mkdir", "-p", space.brick)
    }

    func mount(_ space: Space) async throws(GD2Error) {
        // The snapshots' feature mounts clones.
        guard space.folder.hasPrefix(Self.mounts), !space.isMounted else { return }
        try await run("/sbin/lvchange", "--activate", "y", name(space))
        // discard: what is deleted goes back to the pool. nouuid: its clones have the same.
        try await run(
            "/bin/mount", "-t", "xfs", "-o", "noatime,nouuid,discard", "/dev/\(name(space))",
            space.folder)
    }

    func fit(_ space: Space) async throws(GD2Error) {
        if try await size(of: space) ?? 0 < space.bytes {
            try await run("/sbin/lvextend", "--size", "\(space.bytes)b", name(space))
        }
        try await run("/usr/sbin/xfs_growfs", space.folder)
    }

    func freeBytes(for space: Space) async -> UInt64? {
        let group = name(space).prefix { $0 != "/" }
        let pool = try? await volumes("lv_full_name=\(group)/\(Self.pool)").first
        return pool.map { DeviceUsage($0).free }
    }

    func close(_ space: Space) async throws(GD2Error) {
        if space.folder.hasPrefix(Self.mounts) { try await unmount(space) }
    }

    func remove(_ space: Space) async throws(GD2Error) {
        try await unmount(space)
        // It is not listed once its disk is gone.
        if try await size(of: space) != nil {
            try await run("/sbin/lvremove", "--yes", name(space))
        }
        try await removeFolder(of: space)
    }

    private func size(of space: Space) async throws(GD2Error) -> UInt64? {
        try await volumes("lv_full_name=\(name(space))").first?.bytes
    }

    // MARK: The disk

    /// The group of this node's that the disk belongs to.
    func ownGroup(of disk: String) async throws(GD2Error) -> String? {
        let said = try await node.runOutside("/sbin/pvs", ["--noheadings", "-o", "vg_name", disk])
        let words = said.status == 0 ? said.output.split(whereSeparator: \.isWhitespace) : []
        return words.last { $0.hasPrefix(groupPrefix) }.map(String.init)
    }

    private var groupPrefix: String { "gd2-\("\(node.peer)".prefix(8))-" }

    /// Destroys what is on `disk`, unless it has `group` already. Returns its pool.
    func prepare(_ disk: String, bytes: UInt64, group known: String?) async throws(GD2Error)
        -> ThinVolume
    {
        let group =
            known ?? groupPrefix + String(UInt32.random(in: 0x1000_0000...0xffff_ffff), radix: 16)
        if known == nil {
            // It refuses a disk that is mounted or otherwise in use (wipefs(8)).
            do { try await run("/sbin/wipefs", "--all", disk) } catch {
                throw GD2Error(.conflict, error.message)
            }
            try await run("/sbin/vgcreate", "--yes", group, disk)
        }
        let selection = "lv_full_name=\(group)/\(Self.pool)"
        // Half a percent for metadata, within LVM's bounds. The rest of the 5 % is for LVM's spare
        // copy of it, and for an administrator who has to extend a full pool.
        let metadataMiB = min(max((bytes / 200) >> 20, 8), 15 << 10)
        if try await volumes(selection).isEmpty {
            try await run(
                "/sbin/lvcreate", "--yes", "--type", "thin-pool", "--extents", "95%FREE",
                "--poolmetadatasize", "\(metadataMiB)m", "--zero", "n", "--name", Self.pool, group)
        }
        // Else writers to a full pool hang for a minute before they fail. lvcreate 2.03.16 refuses
        // this flag.
        if try await volumes(selection + " && lv_when_full=error").isEmpty {
            try await run("/sbin/lvchange", "--errorwhenfull", "y", "\(group)/\(Self.pool)")
        }
        guard let pool = try await volumes(selection).first else {
            throw GD2Error(.unavailable, "lvs does not list the new pool \(group)/\(Self.pool)")
        }
        return pool
    }

    /// Removes the group, which has to be empty.
    func release(_ group: String) async throws(GD2Error) {
        let all = try await volumes("vg_name=\(group)")
        if let left = all.first(where: { $0.name != Self.pool }) {
            throw GD2Error(
                .conflict,
                "it still holds \(group)/\(left.name), which may belong to a snapshot: see "
                    + "glustercli snapshot list")
        }
        if !all.isEmpty { try await run("/sbin/vgremove", "--yes", group) }
        try await run("/bin/rm", "-df", Self.mounts + group)
    }

    func volumes(_ selection: String) async throws(GD2Error) -> [ThinVolume] {
        let text = try await run(
            "/sbin/lvs", "--noheadings", "--separator", "|", "--units", "b", "--nosuffix", "-o",
            ThinVolume.columns, "--select", selection)
        return text.nonEmptyLines.compactMap { ThinVolume(line: $0) }
    }
}

/// A line of `lvs` (lvmreport(7)).
struct ThinVolume: Hashable, Sendable {
    static let columns = "vg_name,lv_name,lv_size,data_percent,metadata_percent,lv_health_status"

    var group: String
    var name: String
    var bytes: UInt64
    /// 0 while it is not active.
    var dataPercent: Double
    var metadataPercent: Double
    /// Empty if all is well; `partial` without its disk.
    var health: String

    init?(line: some StringProtocol) {
        let fields = String(line.drop { $0 == " " })
            .split(separator: "|", omittingEmptySubsequences: false).map(String.init)
        guard fields.count == 6, let bytes = UInt64(fields[2]) else { return nil }
        // Some locales write a comma.
        let percent = { (text: String) in
            Double(text.replacing(",", with: ".")).flatMap { (0...100).contains($0) ? $0 : nil }
                ?? 0
        }
        (group, name, self.bytes, health) = (fields[0], fields[1], bytes, fields[5])
        (dataPercent, metadataPercent) = (percent(fields[3]), percent(fields[4]))
    }
}

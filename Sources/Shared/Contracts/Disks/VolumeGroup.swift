public import Feature
public import GD2Error

/// The driver for LVM. Every call is limited to one volume group.
public struct VolumeGroup: Sendable {
    public let name: String
    private let node: any NodeTools

    public init(_ name: String, on node: any NodeTools) { (self.name, self.node) = (name, node) }

    /// Returns the group of a physical volume, or "" if it has none. Throws for other disks.
    public static func name(of disk: String, on node: any NodeTools) async throws(GD2Error)
        -> String
    {
        try await node.runChecked(
            "/sbin/pvs", ["--noheadings", "-o", "vg_name", disk], within: Limits.report
        ).output.filter { !$0.isWhitespace }
    }

    /// Returns the groups that have a volume that matches `selection` (lvmreport(7)).
    public static func names(selecting selection: String, on node: any NodeTools)
        async throws(GD2Error) -> Set<String>
    {
        // Without device-mapper, LVM's programs fail.
        guard try pathExists("/sbin/lvs"), try pathExists("/sys/class/misc/device-mapper") else {
            return []
        }
        return Set(try await column("vg_name", selection, node))
    }

    /// Returns the thin volumes that do not skip activation.
    public func activatedThinVolumes() async throws(GD2Error) -> [String] {
        try await Self.column(
            "lv_name", "vg_name=\(name) && segtype=thin && lv_skip_activation=0", node)
    }

    private static func column(_ field: String, _ selection: String, _ node: any NodeTools)
        async throws(GD2Error) -> [String]
    {
        let report = try await node.runChecked(
            "/sbin/lvs", ["--noheadings", "-o", field, "--select", selection], within: Limits.report
        )
        return report.output.split(whereSeparator: \.isWhitespace).map { String($0) }
    }

    public func create(on disk: String) async throws(GD2Error) {
        try await run("vgcreate", "--yes", name, disk)
    }

    public func destroy() async throws(GD2Error) { try await run("vgremove", "--yes", name) }

    /// Returns the group's volumes by name. A group whose disks are all detached has none.
    public func volumes() async throws(GD2Error) -> [String: LogicalVolume] {
        let report = try await node.runChecked(
            "/sbin/lvs",
            [
                "--reportformat", "json", "--units", "b", "--nosuffix", "-o", LogicalVolume.columns,
                "--select", "vg_name=\(name)",
            ], within: Limits.report)
        // A volume has one row for each segment.
        return Dictionary(try LogicalVolume.all(in: report.output).map { ($0.name, $0) }) { $1 }
    }

    public func createPool(_ pool: String, percent: Int, metadataMiB: UInt64) async throws(GD2Error)
    {
        try await run(
            "lvcreate", "--yes", "--type", "thin-pool", "--extents", "\(percent)%FREE",
            "--poolmetadatasize", "\(metadataMiB)m", "--zero", "n", "--name", pool, name)
    }

    /// By default, writes to a full pool hang for a minute. lvcreate 2.03.16 rejects this flag.
    public func failWhenFull(_ pool: String) async throws(GD2Error) {
        try await run("lvchange", "--errorwhenfull", "y", path(pool))
    }

    public func createThin(_ volume: String, bytes: UInt64, in pool: String) async throws(GD2Error)
    {
        try await run(
            "lvcreate", "--yes", "--virtualsize", "\(bytes)b", "--thinpool", path(pool), "--name",
            volume)
    }

    /// Creates a thin snapshot that stays inactive.
    public func snapshot(_ volume: String, as copy: String) async throws(GD2Error) {
        try await run("lvcreate", "--yes", "--snapshot", "--name", copy, path(volume))
    }

    /// Creates a thin snapshot that is activated like any other volume.
    public func clone(_ volume: String, as copy: String) async throws(GD2Error) {
        try await run(
            "lvcreate", "--yes", "--snapshot", "--setactivationskip", "n", "--name", copy,
            path(volume))
    }

    public func setActive(_ isActive: Bool, _ volume: String) async throws(GD2Error) {
        try await run("lvchange", "--activate", isActive ? "y" : "n", path(volume))
    }

    public func setActivationSkip(_ skips: Bool, _ volume: String) async throws(GD2Error) {
        try await run("lvchange", "--setactivationskip", skips ? "y" : "n", path(volume))
    }

    public func extend(_ volume: String, to bytes: UInt64) async throws(GD2Error) {
        try await run("lvextend", "--size", "\(bytes)b", path(volume))
    }

    public func rename(_ volume: String, to newName: String) async throws(GD2Error) {
        try await run("lvrename", name, volume, newName)
    }

    /// Also succeeds if the volume does not exist.
    public func remove(_ volume: String) async throws(GD2Error) {
        try await run("lvremove", "--yes", "--select", "lv_name=\(volume) && vg_name=\(name)")
    }

    public func device(of volume: String) -> String { "/dev/\(path(volume))" }

    private func path(_ volume: String) -> String { "\(name)/\(volume)" }

    private func run(_ program: String, _ arguments: String...) async throws(GD2Error) {
        try await node.output(of: "/sbin/\(program)", arguments)
    }
}

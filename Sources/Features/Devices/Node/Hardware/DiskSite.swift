import FeatureModel
import GlusterModel

/// Storage that fails as a whole: a device, or a file system with bricks that have no device.
struct DiskSite: Sendable {
    /// The path of the device, or the mount point.
    var name: String
    var isDevice: Bool
    /// The volume group of an LVM device.
    var group: String?
    var targets: [ProbeTarget] = []
    var bricks: Set<BrickID> = []
    /// The ``key(of:)`` of each brick.
    var keys: Set<String> = []

    var id: String { "\(isDevice ? "device" : "mount") \(group ?? name)" }

    /// Returns the volume group or directory of the brick's device, or else the brick's ID. The
    /// name of a disk is never used.
    static func key(of brick: Brick) -> String {
        guard let space = DeviceSpace(of: brick) else { return "\(brick.id)" }
        guard space.kind == .lvm else { return space.device }
        return String(space.directory.split(separator: "/").dropLast().last ?? "")
    }

    /// The directory whose file system is on the brick's disk.
    static func directory(of brick: Brick) -> String {
        guard let space = DeviceSpace(of: brick), space.kind != .lvm else { return "\(brick.path)" }
        return space.device
    }

    static func all(of bricks: [Brick], _ memory: DiskMemory, mountOf: (String) -> DiskMount?)
        -> [DiskSite]
    {
        var sites: [String: DiskSite] = [:]
        for brick in bricks {
            let (key, directory) = (Self.key(of: brick), Self.directory(of: brick))
            let (space, mount) = (DeviceSpace(of: brick), mountOf(directory))
            var point = mount?.point ?? directory
            // The bricks of an unmounted disk must not join those of the parent file system.
            if let last = memory.places[key]?.mountPoint, last.count > point.count { point = last }
            let new = DiskSite(
                name: space?.device ?? point, isDevice: space != nil,
                group: space?.kind == .lvm ? key : nil)
            var site = sites.removeValue(forKey: new.id) ?? new
            if site.isDevice, site.group == nil {
                site.targets = [ProbeTarget(directory: directory, mount: mount, isDevice: true)]
            } else {
                site.targets.append(ProbeTarget(directory: directory + "/.glusterfs", mount: mount))
            }
            site.bricks.insert(brick.id)
            site.keys.insert(key)
            sites[site.id] = site
        }
        return sites.values.sorted { $0.id < $1.id }
    }

    /// One working brick proves that the disk works. Also returns that brick's mount.
    func probe(with probes: DiskProbes) async -> (state: DiskState, mount: DiskMount?) {
        var states: [DiskState] = []
        let sorted = targets.sorted { $0.directory < $1.directory }
        for target in sorted where states.count < DiskLimits.bricksProbed {
            let state = await probes.state(of: target)
            if state == .working { return (state, target.mount) }
            if state != .untested { states.append(state) }
        }
        if states.contains(.hung) { return (.hung, nil) }
        if states.contains(.pending) { return (.pending, nil) }
        if let state = states.first { return (state, nil) }
        let isUnmounted = !isDevice && targets.allSatisfy { ($0.mount?.point ?? name) != name }
        return (isUnmounted ? .failed("the disk is not mounted") : .untested, nil)
    }
}

import Feature
import Formats
import GlusterModel
import RESTAPI
import VolumeData

/// The findings about the disks of a volume's online bricks.
enum SpaceHealth {
    static func findings(of surveyed: SurveyedVolume) -> [FeatureFinding] {
        guard surveyed.volume.head.snapshot == nil else { return [] }
        let full = [fullBricks(surveyed), fullInodes(surveyed)].compactMap(\.self)
        // The advice for full bricks already covers a rebalance.
        return full
            + [
                full.isEmpty ? uneven(surveyed) : nil, closedRoot(surveyed),
                resetDirectories(surveyed), unread(surveyed),
            ]
            .compactMap(\.self)
    }

    static func rejectsWrites(_ found: SurveyedBrick, of volume: Volume) -> Bool {
        guard let usage = found.vitals?.space else { return false }
        return isOutOfSpace(usage, volume) || isOutOfInodes(usage)
    }

    /// A brick rejects writes once only `storage.reserve` is left, by default 1 % (GlusterFS
    /// posix-helpers.c, `posix_disk_space_check`).
    private static func isOutOfSpace(_ usage: BrickUsage, _ volume: Volume) -> Bool {
        let text = volume.options["storage.reserve"] ?? "1"
        let capacity = Double(usage.capacityBytes)
        let percent = Double(text.hasSuffix("%") ? String(text.dropLast()) : text)
        let reserve =
            percent.flatMap { $0 <= 100 ? capacity * $0 / 100 : nil } ?? ByteSize.bytes(text) ?? 0
        return capacity > 0
            && capacity - Double(usage.usedBytes) <= max(reserve, Limits.brickFreeBytesMin)
    }

    private static func isOutOfInodes(_ usage: BrickUsage) -> Bool {
        usage.inodes > 0 && usage.freeInodes == 0
    }

    /// As `df` computes it, but rounded down.
    private static func percent(_ found: SurveyedBrick) -> Int? {
        found.vitals?.space.map { usage in
            let used = Double(usage.usedBytes)
            return Int(100 * used / max(used + Double(usage.freeBytes), 1))
        }
    }

    private static func inodePercent(_ found: SurveyedBrick) -> Int? {
        guard let usage = found.vitals?.space, usage.inodes > 0 else { return nil }
        return Int(100 - 100 * Double(min(usage.freeInodes, usage.inodes)) / Double(usage.inodes))
    }

    private static func fullBricks(_ surveyed: SurveyedVolume) -> FeatureFinding? {
        let isOut = { (found: SurveyedBrick) in
            found.vitals?.space.map { isOutOfSpace($0, surveyed.volume) } == true
        }
        let bricks = surveyed.bricks.filter { isOut($0) || percent($0) ?? 0 >= Limits.brickPercent }
        guard !bricks.isEmpty else { return nil }
        let isError = bricks.contains(where: isOut)
        let (next, remedy) = advice(surveyed)
        return FeatureFinding(
            code: "BRICK_FULL", isError: isError, volume: surveyed.volume.name,
            why: (isError ? "writes fail because bricks are full: " : "bricks are nearly full: ")
                + list(bricks, percent), next: next, remedy: remedy)
    }

    private static func fullInodes(_ surveyed: SurveyedVolume) -> FeatureFinding? {
        // XFS and ZFS derive their inode limit from the free space, so that is the same problem.
        let bricks = surveyed.bricks.filter {
            inodePercent($0) ?? 0 >= Limits.brickPercent && percent($0) ?? 0 < Limits.brickPercent
        }
        guard !bricks.isEmpty else { return nil }
        let isError = bricks.contains { $0.vitals?.space.map(isOutOfInodes) == true }
        let (next, remedy) = advice(surveyed)
        return FeatureFinding(
            code: "INODES_FULL", isError: isError, volume: surveyed.volume.name,
            why: (isError
                ? "files cannot be created because bricks have no free inodes: "
                : "bricks are running out of inodes: ") + list(bricks, inodePercent),
            next: next, remedy: remedy)
    }

    private static func list(_ bricks: [SurveyedBrick], _ percent: (SurveyedBrick) -> Int?)
        -> String
    {
        let named = bricks.sorted { percent($0) ?? 0 > percent($1) ?? 0 }.prefix(Limits.bricksNamed)
        let more = bricks.count - named.count
        return named.map { "\($0.name) (\(percent($0) ?? 0)%)" }.joined(separator: ", ")
            + (more > 0 ? " and \(more) more" : "")
    }

    private static func advice(_ surveyed: SurveyedVolume) -> (next: String, remedy: Remedy) {
        let name = surveyed.volume.name
        if let rebalance = uneven(surveyed) { return (rebalance.next, Remedy.rebalance("\(name)")) }
        guard let capacity = surveyed.volume.topology.capacity else {
            return (
                "delete files, grow the bricks' file systems, or add bricks and rebalance; "
                    + "to see the usage of all bricks, run",
                Remedy(command: "glustercli volume status \(name) detail")
            )
        }
        let mebibytes = max(capacity >> 21, 1)
        let size = mebibytes < 2_048 ? "\(mebibytes)M" : "\(mebibytes >> 10)G"
        return (
            "delete files, or grow the volume; to grow it by 50%, run",
            Remedy.grow("\(name)", by: size)
        )
    }

    /// Queries the nodes only if the outcome of a rebalance decides a finding.
    static func addingRebalance(to surveyed: SurveyedVolume, _ core: any VolumeCore) async
        -> SurveyedVolume
    {
        var failed = surveyed
        failed.hasFailedRebalance = true
        guard let task = RebalanceDaemon().task(of: surveyed.volume), task.leaving == nil,
            uneven(surveyed) == nil, uneven(failed) != nil
        else { return surveyed }
        let status = await RebalanceRoutes.status(of: surveyed.volume, task, core)
        failed.hasFailedRebalance =
            status.state == RebalanceStatus.failed
            || status.isOver && status.nodes.contains { Int($0.failures) ?? 0 > 0 }
        // The store does not record that a new epoch has stopped the task.
        if status.state == RebalanceStatus.stopped {
            failed.volume.head.tasks?[RebalanceDaemon.kind]?.isStopped = true
        }
        return failed
    }

    private static func uneven(_ surveyed: SurveyedVolume) -> FeatureFinding? {
        let usages = surveyed.sets.compactMap { set in
            set.filter { !$0.brick.isArbiter }.compactMap(percent).max()
        }
        guard let most = usages.max(), let least = usages.min(), most >= Limits.unevenFromPercent,
            most - least >= Limits.unevenPoints,
            surveyed.hasFailedRebalance || wouldRebalanceHelp(surveyed.volume)
        else { return nil }
        return FeatureFinding(
            code: "SETS_UNEVEN", isError: false, volume: surveyed.volume.name,
            why: "data is unevenly distributed: some bricks are \(most)% full, but others are "
                + "only \(least)% full"
                + (surveyed.hasFailedRebalance ? ", and the last rebalance had failures" : ""),
            next: "to spread the files evenly across the bricks, run",
            remedy: .rebalance("\(surveyed.volume.name)"))
    }

    /// Files are placed by the hash of their names, so a second rebalance moves nothing.
    private static func wouldRebalanceHelp(_ volume: Volume) -> Bool {
        guard let task = volume.head.tasks?[RebalanceDaemon.kind], !task.isStopped else {
            return true
        }
        return task.command == RebalanceCommand.fixLayout.rawValue
            || volume.topology.subvolumes.contains { $0.allSatisfy { $0.index >= task.indexEnd } }
    }

    private static func closedRoot(_ surveyed: SurveyedVolume) -> FeatureFinding? {
        guard
            let mode = surveyed.bricks.compactMap({ $0.vitals?.rootMode }).first(where: {
                $0 & 0o111 == 0
            })
        else { return nil }
        let name = surveyed.volume.name
        let octal = String(mode, radix: 8)
        return FeatureFinding(
            code: "ROOT_INACCESSIBLE", isError: true, volume: name,
            why: "the volume's root directory has mode "
                + String(repeating: "0", count: max(3 - octal.count, 0))
                + "\(octal), so only root can access files",
            next: "to mount the volume temporarily and set the mode of its root directory to "
                + "755, run this command as root on any node",
            command: "d=$(mktemp -d) && mount -t glusterfs localhost:/\(name) $d && "
                + "chmod 755 $d && umount $d && rmdir $d")
    }

    private static func resetDirectories(_ surveyed: SurveyedVolume) -> FeatureFinding? {
        guard let path = surveyed.bricks.compactMap({ $0.vitals?.resetDirectory }).min() else {
            return nil
        }
        let name = surveyed.volume.name
        return FeatureFinding(
            code: "DIRECTORIES_INACCESSIBLE", isError: false, volume: name,
            why: "directory \(String(path.prefix(1_024)).debugDescription) has owner root:root and "
                + "mode 000, which GlusterFS can set by mistake after bricks are added",
            next: "restore the owner and mode on a mount, or use mode 700 if only root should have "
                + "access; to list all such directories, run this command as root on any node",
            command: "d=$(mktemp -d) && mount -t glusterfs localhost:/\(name) $d && "
                + "(cd $d && find . -type d -perm 000 -uid 0 -gid 0); umount $d; rmdir $d")
    }

    private static func unread(_ surveyed: SurveyedVolume) -> FeatureFinding? {
        let bricks = surveyed.unread
        guard let first = bricks.first else { return nil }
        return FeatureFinding(
            code: "BRICK_UNCHECKED", isError: false, volume: surveyed.volume.name,
            why: "cannot read the disk usage or the pending heal count of \(first.name)"
                + (bricks.count > 1 ? " and \((bricks.count - 1).counted("other brick"))" : ""),
            next: "the disk may be overloaded or failing; check the kernel log on \(first.node)",
            command: "journalctl -k -p warning")
    }
}

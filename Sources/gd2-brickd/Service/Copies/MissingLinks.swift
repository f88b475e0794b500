import CoreFoundation
import Feature
import Glibc
import GlusterModel
import HostSystem

/// Restarts the heal of symbolic links that were created and then changed while a replica was down.
///
/// If all sources accuse a brick of missing a change to a link's owner or times, AFR assumes that
/// the brick has the link, and fails on every attempt to add a name to it (GlusterFS
/// afr-self-heal-entry.c, `afr_new_entry_mark_status`, in 10.3 and 11.1). Without one of those
/// accusations, it checks first.
///
/// Without any accusation, AFR could copy an outdated owner to all bricks. Therefore only one
/// source withdraws its own, and only while the set is connected and no third brick is behind.
struct MissingLinks: Sendable {
    private let brick: BrickPath
    /// The attributes with which this brick accuses the others of its set.
    private let accusations: [String]
    /// Those for which this brick is the first source.
    private let withdrawable: Set<String>

    init?(on brick: Brick, of volume: Volume) {
        guard case .replicate = volume.topology.layout,
            let set = volume.topology.subvolumes.first(where: { $0.contains(brick) }), set.count > 2
        else { return nil }
        func name(_ accused: Brick) -> String {
            "trusted.afr.\(volume.head.volfileName)-client-\(accused.index)"
        }
        self.brick = brick.path
        accusations = set.filter { $0 != brick }.map(name)
        withdrawable = Set(set.filter { accused in set.first { $0 != accused } == brick }.map(name))
        if withdrawable.isEmpty { return nil }
    }

    static func withdrawAccusations(in volume: Volume, on node: any NodeTools) async {
        for brick in volume.bricks(of: node.peer) {
            guard let links = MissingLinks(on: brick, of: volume),
                let found = await HealHandlers.read(brick.path, { links.find() }) ?? nil,
                await HealHandlers.reachesSet(of: brick, in: volume, node)
            else { continue }
            _ = await HealHandlers.read(brick.path) {
                let zeros = [UInt8](repeating: 0, count: 12)
                for handle in found.handles {
                    Xattrs(handle, followsLinks: false).logging().set(found.accusation, to: zeros)
                }
            }
        }
    }

    /// Blocks. Returns nil if no accusation may be withdrawn.
    private func find() -> (accusation: String, handles: [String])? {
        let deadline = ContinuousClock.now + HealLimits.notesTime
        let index = HealIndex(brick)
        var (links, found) = ([String](), Set<String>())
        let isRead = index.scan { id in
            var status = stat()
            guard lstat(index.handle(id), &status) == 0 else { return true }
            // The handle of a directory is a symbolic link too, but has no second name.
            let isLink = status.st_mode & S_IFMT == S_IFLNK && status.st_nlink > 1
            let xattrs = Xattrs(index.handle(id), followsLinks: !isLink)
            let accused = accusations.filter { name in
                xattrs.read(name, atMost: 12)?.contains { $0 != 0 } == true
            }
            found.formUnion(accused)
            if isLink, !accused.isEmpty { links.append(index.handle(id)) }
            return found.count < 2 && ContinuousClock.now < deadline
        }
        guard isRead, !links.isEmpty, found.count == 1, let name = found.first,
            withdrawable.contains(name)
        else { return nil }
        return (name, links)
    }
}

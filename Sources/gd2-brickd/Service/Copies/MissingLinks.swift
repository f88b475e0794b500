import CoreFoundation
import Glibc
import GlusterModel
import HostSystem

/// Restarts the heal of symbolic links that were created and then changed while a replica was down.
///
/// If all sources accuse a brick of missing a change to a link's owner or times, AFR assumes that
/// the brick has the link, and fails on every attempt to add a name to it (GlusterFS
/// afr-self-heal-entry.c, `afr_new_entry_mark_status`, in 10.3 and 11.1). Without one of those
/// accusations, it checks first. Only one source withdraws its own, so that another remains.
enum MissingLinks {
    static func withdrawAccusations(in volume: Volume, on peer: PeerID) async {
        guard case .replicate = volume.topology.layout else { return }
        _ = await HealHandlers.each(of: volume, peer) { brick, _ -> Bool? in
            let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
            let names = set.filter { accused in set.first { $0 != accused } == brick }
                .map { "trusted.afr.\(volume.head.volfileName)-client-\($0.index)" }
            guard set.count > 2, !names.isEmpty else { return nil }
            let deadline = ContinuousClock.now + HealLimits.notesTime
            let index = HealIndex(brick.path)
            return index.scan { id in
                withdraw(names, from: index.handle(id))
                return ContinuousClock.now < deadline
            }
        }
    }

    private static func withdraw(_ names: [String], from handle: String) {
        var status = stat()
        // The handle of a directory is a symbolic link too, but has no second name.
        guard lstat(handle, &status) == 0, status.st_mode & S_IFMT == S_IFLNK, status.st_nlink > 1
        else { return }
        let xattrs = Xattrs(handle, followsLinks: false)
        for name in names where xattrs.read(name, atMost: 12)?.contains(where: { $0 != 0 }) == true
        {
            xattrs.logging().set(name, to: [UInt8](repeating: 0, count: 12))
        }
    }
}

import CoreFoundation
import Glibc
import GlusterModel
import HostSystem

/// The files that were being written when a replica stopped. The brick lists them in its `dirty`
/// index, and AFR prefers such a brick as the source of their heal (GlusterFS
/// afr-self-heal-data.c, `afr_mark_biggest_witness_as_source`, in 10.3 and 11.1).
///
/// That heal would overwrite the new writes of a client that has not reconnected to the brick yet.
/// The entries are therefore held in another directory, where no self-heal daemon looks.
struct InterruptedWrites: Sendable {
    /// Both are below `.glusterfs`.
    static let listed = "indices/dirty"
    static let held = "indices/gd2-dirty"

    let brick: BrickPath

    var exist: Bool {
        var isFound = false
        _ = HealIndex(brick, directory: Self.listed).scan { _ in
            isFound = true
            return false
        }
        return isFound
    }

    /// Call this before the brick starts. Like ``review(releasing:now:)``, it blocks and can be
    /// repeated after a crash. Returns false if an entry was not moved.
    func hold() -> Bool {
        logged("mkdir", path(Self.held), mkdir(path(Self.held), 0o700))
        var isMoved = true
        let isRead = HealIndex(brick, directory: Self.listed).scan { id in
            let old = path(Self.listed, id)
            // `rename` keeps both names if they are links to one file, as entries usually are.
            isMoved = logged("rename", old, rename(old, path(Self.held, id))) == 0
            if isMoved { logged("unlink", old, unlink(old)) }
            return isMoved
        }
        return isRead && isMoved
    }

    /// Drops the files that have healed, and with `releasing` lists the others again. A released
    /// file stays held, and thus a pending heal, until ``HealIndex`` would count it or a client
    /// writes to it. Returns whether any entry remains.
    func review(releasing: Bool, now: Int = time(nil)) -> Bool {
        let index = HealIndex(brick, directory: Self.held)
        guard access(path(Self.held), F_OK) == 0 else { return errno != ENOENT }
        _ = index.scan { id in
            let entry = path(Self.held, id)
            if index.isDirty(id) {
                guard releasing,
                    logged("link", entry, link(entry, path(Self.listed, id))) == 0
                        || errno == EEXIST
                else { return true }
                let unnoticed = HealLimits.changingSeconds...HealLimits.settlingSeconds
                if let changed = index.changeTime(of: id), unnoticed.contains(now - changed) {
                    return true
                }
            }
            logged("unlink", entry, unlink(entry))
            return true
        }
        return logged("rmdir", path(Self.held), rmdir(path(Self.held))) != 0
    }

    private func path(_ names: String...) -> String {
        "\(brick)/.glusterfs/" + names.joined(separator: "/")
    }
}

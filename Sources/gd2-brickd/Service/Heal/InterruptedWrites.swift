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

    enum Stage {
        /// No self-heal daemon may see the files yet.
        case held
        /// The files are listed again, but ``HealIndex`` may overlook them: it takes a recent
        /// change, also by the heal itself, for a write in progress.
        case released
        /// ``HealIndex`` now counts the files on the source of the heal, which does not change.
        case settled
    }

    let brick: BrickPath

    var exist: Bool { !ids(atMost: 1).isEmpty }

    /// The GFIDs of the files that are not held yet.
    func ids(atMost limit: Int) -> [String] {
        var ids: [String] = []
        _ = HealIndex(brick, directory: Self.listed).scan { id in
            ids.append(id)
            return ids.count < limit
        }
        return ids
    }

    /// Call this before the brick starts. Like ``review(_:now:)``, it blocks and can be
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

    /// Drops the files that have healed. A released file remains a pending heal, unless a client
    /// writes to it, which keeps it dirty. Returns whether any entry remains.
    func review(_ stage: Stage, now: Int = time(nil)) -> Bool {
        let index = HealIndex(brick, directory: Self.held)
        guard access(path(Self.held), F_OK) == 0 else { return errno != ENOENT }
        _ = index.scan { id in
            let entry = path(Self.held, id)
            if index.isDirty(id) {
                guard stage != .held,
                    logged("link", entry, link(entry, path(Self.listed, id))) == 0
                        || errno == EEXIST
                else { return true }
                if stage == .released, !index.isWrittenByClient(id, at: now) { return true }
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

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

    var exist: Bool { isHeld || hasEntries(Self.listed) }
    var isHeld: Bool { access(path(Self.held), F_OK) == 0 }

    /// Call this before the brick starts. Like ``release()``, it blocks, can be repeated after a
    /// crash, and returns false if an entry was not moved.
    func hold() -> Bool { !hasEntries(Self.listed) || move(from: Self.listed, to: Self.held) }

    func release() -> Bool {
        let held = path(Self.held)
        guard access(held, F_OK) == 0 else { return errno == ENOENT }
        return move(from: Self.held, to: Self.listed) && logged("rmdir", held, rmdir(held)) == 0
    }

    private func path(_ directory: String) -> String { "\(brick)/.glusterfs/\(directory)" }

    private func hasEntries(_ directory: String) -> Bool {
        var isFound = false
        _ = HealIndex(brick, directory: directory).scan { _ in
            isFound = true
            return false
        }
        return isFound
    }

    private func move(from source: String, to target: String) -> Bool {
        logged("mkdir", path(target), mkdir(path(target), 0o700))
        var isMoved = true
        let isRead = HealIndex(brick, directory: source).scan { id in
            let (old, new) = (path("\(source)/\(id)"), path("\(target)/\(id)"))
            // `rename` keeps both names if they are links to one file, as entries usually are.
            isMoved = logged("rename", old, rename(old, new)) == 0
            if isMoved { logged("unlink", old, unlink(old)) }
            return isMoved
        }
        return isRead && isMoved
    }
}

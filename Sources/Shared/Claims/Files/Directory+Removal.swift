import Glibc
import HostSystem

extension Directory {
    /// Removes the directory `name` with everything in it, at any depth.
    func removeTree(_ name: Name) throws {
        guard let top = try child(name) else { return }
        // Each round moves the directories that are too deep for one round to the top.
        while try top.removeContents(depth: 0, top: top) {}
        try removeEmptyChild(name)
    }

    /// Returns true if a directory was moved to `top` instead of being removed.
    private func removeContents(depth: Int, top: Directory) throws -> Bool {
        var hasMoved = false
        for name in try names() {
            let result = unlinkat(descriptor, name.terminated, 0)
            guard result != 0, errno == EISDIR else {
                try succeeded(result, "unlink", name, except: [ENOENT])
                continue
            }
            if depth >= Limits.removalDepth {
                try rename(name, to: String.nonce().bytes, in: top)
                hasMoved = true
            } else if let child = try child(name) {
                if try child.removeContents(depth: depth + 1, top: top) { hasMoved = true }
                try removeEmptyChild(name)
            }
        }
        return hasMoved
    }
}

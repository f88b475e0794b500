public import GD2Error
import Glibc

/// Throws if the disk cannot be read, so that an I/O error never counts as a missing file.
public func pathExists(_ path: String) throws(GD2Error) -> Bool {
    if access(path, F_OK) == 0 { return true }
    let code = errno
    if code == ENOENT || code == ENOTDIR { return false }
    throw GD2Error(.unavailable, "cannot read \(path): \(String(cString: strerror(code)))")
}

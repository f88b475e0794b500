public import GD2Error
import Glibc
public import GlusterModel

extension VolumePath {
    public init(validating text: String) throws(GD2Error) {
        guard let path = VolumePath(text) else {
            throw GD2Error(.invalid, "path \"\(text.prefix(200))\" \(Self.form)")
        }
        self = path
    }

    /// Returns this path under the mount point of a ``MountedWork``. Symbolic links in a volume are
    /// controlled by users, so they are never followed.
    public func place(below directory: String) throws(GD2Error) -> String {
        var (place, status) = (directory, stat())
        for part in description.utf8.split(separator: UInt8(ascii: "/")) {
            guard status.st_mode & S_IFMT != S_IFLNK else {
                throw GD2Error(
                    .invalid, "path \(self) contains a symbolic link; specify the real path")
            }
            place += "/" + String(decoding: part, as: UTF8.self)
            guard lstat(place, &status) == 0 else { throw failure() }
        }
        return place
    }

    /// Returns the error of the last system call, for this path.
    public func failure() -> GD2Error {
        let code = errno
        return GD2Error(
            code == ENOENT ? .notFound : .conflict, "\(self): \(String(cString: strerror(code)))")
    }
}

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

    /// Where it is below the folder of a ``MountedWork``. Users make the links in a volume, so none
    /// is followed.
    public func place(below folder: String) throws(GD2Error) -> String {
        var (place, status) = (folder, stat())
        for part in description.utf8.split(separator: UInt8(ascii: "/")) {
            guard status.st_mode & S_IFMT != S_IFLNK else {
                throw GD2Error(.invalid, "\(self) leads through a symbolic link: use the real path")
            }
            place += "/" + String(decoding: part, as: UTF8.self)
            guard lstat(place, &status) == 0 else { throw failure() }
        }
        return place
    }

    /// Of the last system call.
    public func failure() -> GD2Error {
        let code = errno
        return GD2Error(
            code == ENOENT ? .notFound : .conflict, "\(self): \(String(cString: strerror(code)))")
    }
}

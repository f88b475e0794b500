import BrickFormat
import CoreFoundation
import Glibc
import GlusterModel
import VolumeData

extension DirectoryMetadata {
    static let timesAttribute = "trusted.glusterfs.mdata"
    /// These attributes differ between healthy bricks.
    private static let ignored = [
        "trusted.ec.", "trusted.gd2", "trusted.glusterfs.quota.", "trusted.gfs.squota.",
        "security.selinux",
    ]

    /// Returns nil if the directory is missing or unreadable.
    static func read(_ id: String, on brick: BrickPath) -> DirectoryMetadata? {
        var (names, status) = (FileNames(brick), stat())
        guard names.isDirectory(id) else { return nil }
        // The path is wrong if a name is not UTF-8, and the handle fails for a deep directory.
        if stat(names.handle(of: id), &status) != 0 {
            guard let path = names.path(of: id), lstat("\(brick)\(path)", &status) == 0 else {
                return nil
            }
        }
        var all = names.attributes("", of: id)
        guard all["trusted.gfid"] != nil else { return nil }
        let times = all.removeValue(forKey: timesAttribute) ?? []
        return DirectoryMetadata(
            version: Array((all["trusted.ec.version"] ?? []).dropFirst(8)), times: times,
            modeAndOwner: [status.st_mode, status.st_uid, status.st_gid],
            attributes: all.filter { entry in !ignored.contains { entry.key.hasPrefix($0) } })
    }
}

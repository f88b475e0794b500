import CLinux
import Glibc
import HostSystem

/// A device's major and minor number, as LVM and the kernel report them.
public struct DeviceNumber: Hashable, Sendable {
    var major: UInt32
    var minor: UInt32

    /// The device of the file system at `path`.
    public init?(of path: String) {
        var status = stat()
        guard logged("stat", path, stat(path, &status)) == 0 else { return nil }
        self.init(major: gnu_dev_major(status.st_dev), minor: gnu_dev_minor(status.st_dev))
    }

    public init(major: UInt32, minor: UInt32) {
        self.major = major
        self.minor = minor
    }

    /// The volume group, or nil if the device is not a logical volume.
    public var volumeGroup: String? {
        guard mapperProperty("uuid")?.hasPrefix("LVM-") == true else { return nil }
        return mapperProperty("name").map(Self.group(inMapperName:))
    }

    /// LVM joins group and volume with a hyphen, and doubles the hyphens within each.
    static func group(inMapperName name: String) -> String {
        String(name.replacing("--", with: "/").prefix { $0 != "-" }).replacing("/", with: "-")
    }

    private func mapperProperty(_ name: String) -> String? {
        let path = "/sys/dev/block/\(major):\(minor)/dm/\(name)"
        guard let file = logged("open", path, fopen(path, "re")) else { return nil }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: 256)
        let count = fread(&bytes, 1, bytes.count, file)
        return String(decoding: bytes.prefix(count), as: UTF8.self)
    }

    /// Returns the mount point: the topmost directory above `path` that is on this device.
    public func mountDirectory(above path: String) -> String {
        var directory = path
        while directory != "/" {
            let slash = directory.lastIndex(of: "/") ?? directory.startIndex
            let parent = slash == directory.startIndex ? "/" : String(directory[..<slash])
            guard DeviceNumber(of: parent) == self else { break }
            directory = parent
        }
        return directory
    }
}

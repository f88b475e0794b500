import BrickFormat
import CLinux
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Applies the stored limits to directories. It uses a privileged mount, so that running bricks
/// pick up the limits too.
enum DirectoryLimits {
    /// Takes limits keyed by GFID, and returns the GFIDs that failed, each with the reason.
    static let query = MountCall<[String: QuotaLimits], [String: String]>("quota.set-limits")

    static let work = MountedWork(query) { limits, directory throws(GD2Error) in
        let root = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard root >= 0 else { throw GD2Error(.unavailable, errorText()) }
        defer { close(root) }
        return limits.reduce(into: [:]) { problems, item in
            problems[item.key] = problem(setting: item.value, item.key, root)
        }
    }

    static func mount(_ volume: Volume) -> ClientMount {
        // GF_CLIENT_PID_QUOTA_MOUNT. Bricks reject these xattrs from other clients.
        ClientMount(
            volfileID: "\(volume.name)", clientPID: -5, logName: "quota-mount-\(volume.name)")
    }

    private static func problem(
        setting limits: QuotaLimits, _ gfid: String, _ root: Int32
    ) -> String? {
        let directory = gd2_open_directory_below(root, BrickDirectories.relative(limits.path))
        // A deleted directory needs no limits.
        guard directory >= 0 else { return errno == ENOENT ? nil : errorText() }
        defer { close(directory) }
        let xattrs = Xattrs(descriptor: directory)
        let found = xattrs.read("glusterfs.gfid.string", atMost: 64)
        if found == nil, errno != ENOENT, errno != ESTALE { return errorText() }
        // GlusterFS may include the trailing NUL.
        guard let found, found.starts(with: gfid.utf8) else {
            return limits.isEmpty ? nil : "the directory was just renamed; try again"
        }
        for (name, value) in limits.attributes {
            if let value {
                guard xattrs.set(name, to: value) else { return errorText() }
            } else if !xattrs.remove(name), errno != ENODATA {
                return errorText()
            }
        }
        return nil
    }

    static func errorText() -> String { String(cString: strerror(errno)) }
}

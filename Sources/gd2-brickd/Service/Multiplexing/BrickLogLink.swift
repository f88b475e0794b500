import FoundationEssentials
import Glibc
import HostSystem
import VolumeOptions

/// While a brick is in a shared process, the brick's usual log name is a link to the shared log.
enum BrickLogLink {
    /// `shared` is in the same directory as `log`. A log from the brick's own process is renamed as
    /// by `volume log rotate`.
    static func create(at log: String, to shared: String, unixSeconds: Int) {
        remove(at: log)
        logged("rename", log, rename(log, "\(log).\(unixSeconds)"))
        logged("symlink", log, symlink(String(shared.split(separator: "/").last ?? ""), log))
    }

    /// Does not remove a regular file, or a link that the administrator created.
    static func remove(at log: String) {
        guard let target = try? FileManager.default.destinationOfSymbolicLink(atPath: log),
            ProcessGroup(target.dropLast(".log".count)) != nil
        else { return }
        logged("unlink", log, unlink(log))
    }
}

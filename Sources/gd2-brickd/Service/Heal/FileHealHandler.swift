import Feature
import Formats
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes
import VolumeData

/// Heals one file through a private mount.
enum FileHealHandler {
    static let handler = NodeHandler(HealCalls.file) { spec, node throws(GD2Error) in
        let volume = try await node.knownVolume(spec.volume)
        let mount = ClientMount(
            volfileID: "\(volume.head.volfileName)", clientPID: 0,
            logName: "heal-mount-\(volume.name)",
            options: ["data", "metadata", "entry"].map {
                "--xlator-option=*replicate*.\($0)-self-heal=on"
            })
        do throws(GD2Error) { return try await node.run(HealCalls.file, spec, on: mount) } catch {
            guard error.code == .timedOut else { throw error }
            return false
        }
    }

    static let work = MountedWork(HealCalls.file) { spec, directory throws(GD2Error) in
        let file = Xattrs(try spec.path.place(below: directory), followsLinks: false)
        // Disperse heals before it responds (ec-inode-read.c, `ec_getxattr`). AFR heals in the
        // background when it must choose a replica to read (afr-common.c,
        // `afr_inode_refresh_done`).
        if spec.sets.isEmpty {
            guard file.read("trusted.ec.heal", atMost: 1_024) != nil else {
                throw spec.path.failure()
            }
            return true
        }
        _ = file.read("trusted.gd2.none", atMost: 1_024)
        repeat { usleep(200_000) } while spec.sets.contains { isHealing($0, directory) }
        return true
    }

    private static func isHealing(_ set: String, _ directory: String) -> Bool {
        let text = String(
            decoding: ProcFile.contents(of: "\(directory)/.meta/graphs/active/\(set)/private")
                ?? [],
            as: UTF8.self)
        // An unreadable state does not prove that the heal has finished.
        return text.isEmpty
            || text.nonEmptyLines.contains {
                $0.hasPrefix("healers = ") && $0 != "healers = 0"
            }
    }
}

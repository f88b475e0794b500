import Feature
import Formats
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes
import RESTAPI
import SelfHealAPI

/// Heals one file ahead of the others. The daemons take no names, so a client does it.
enum FileHeal {
    struct Wish: Sendable, Codable {
        var volume: VolumeID
        var path: VolumePath
        /// The volume's replicate xlators; none if it is dispersed.
        var sets: [String]
    }

    /// False: it goes on.
    private static let question = NodeAction<Wish, Bool>("self-heal.file")

    static let route = FeatureRoute.post(
        "HealFile", "/v1/volumes/{volume}/heal-file", absent: HealFileReq(path: ""),
        plan: { body, call, core in
            let (volume, wish) = try await wish(body, call, core)
            return DryRunInfo(changes: [
                PendingChange(.start, "volume/\(volume.name)", "\(wish.path) would be healed now")
            ])
        },
        answer: { body, call, core in
            let (volume, wish) = try await wish(body, call, core)
            guard try await core.sendToAny(question, wish, of: volume) else {
                return SplitBrainInfo(isHealed: false)
            }
            let judge = await HealSurvey.judge(volume, HealRoutes.info(of: volume, core), core)
            let left = volume.topology.bricks.flatMap { judge.entries(of: $0.index) }.first {
                $0.path == "\(wish.path)"
            }
            if let left {
                throw GD2Error(
                    .conflict,
                    "\(wish.path) is not healed: \(left.reason ?? "it is busy: try again")")
            }
            return SplitBrainInfo(isHealed: true)
        })

    static let handler = NodeHandler(question) { wish, node throws(GD2Error) in
        let volume = try await node.knownVolume(wish.volume)
        let mount = ClientMount(
            volfileID: "\(volume.head.volfileName)", clientPID: 0,
            logName: "heal-mount-\(volume.name)",
            options: ["data", "metadata", "entry"].map {
                "--xlator-option=*replicate*.\($0)-self-heal=on"
            })
        do throws(GD2Error) { return try await node.run(question, wish, on: mount) } catch {
            guard error.code == .timedOut else { throw error }
            return false
        }
    }

    static let work = MountedWork(question) { wish, folder throws(GD2Error) in
        let file = Xattrs(try wish.path.place(below: folder), followsLinks: false)
        // Disperse heals before it answers (ec-inode-read.c, `ec_getxattr`). AFR heals in the
        // background when it has to choose a copy to read (afr-common.c, `afr_inode_refresh_done`).
        if wish.sets.isEmpty {
            guard file.read("trusted.ec.heal", atMost: 1_024) != nil else {
                throw wish.path.failure()
            }
            return true
        }
        _ = file.read("trusted.gd2.none", atMost: 1_024)
        repeat { usleep(200_000) } while wish.sets.contains { isHealing($0, folder) }
        return true
    }

    private static func isHealing(_ set: String, _ folder: String) -> Bool {
        let text = String(
            decoding: ProcFile.contents(of: "\(folder)/.meta/graphs/active/\(set)/private") ?? [],
            as: UTF8.self)
        // An unreadable state does not prove that the heal has finished.
        return text.isEmpty
            || text.nonEmptyLines.contains {
                $0.hasPrefix("healers = ") && $0 != "healers = 0"
            }
    }

    private static func wish(_ body: HealFileReq, _ call: RouteCall, _ core: any VolumeCore)
        async throws -> (Volume, Wish)
    {
        let volume = try await HealRoutes.healed(call, core)
        var wish = Wish(volume: volume.id, path: try VolumePath(validating: body.path), sets: [])
        if case .replicate = volume.topology.layout {
            wish.sets = volume.topology.subvolumes.indices.map {
                "\(volume.head.volfileName)-replicate-\($0)"
            }
        }
        return (volume, wish)
    }
}

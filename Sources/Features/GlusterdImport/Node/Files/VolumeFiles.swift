import Feature
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem

/// `vols/NAME/info` and `vols/NAME/bricks/*` as glusterd writes them, without secrets and ports.
/// gd2 never reads them, and rewrites them at each start. All methods block.
///
/// `vols/NAME` is a symbolic link. glusterd skips those (GlusterFS 10.3, glusterd-store.c,
/// `glusterd_store_retrieve_volumes`), so it can still start with its own volumes.
struct VolumeFiles: Sendable {
    /// The maximum size of a volume's state file.
    private static let fileBytes = 4 << 20
    let directories: NodeDirectories
    let peers: [PeerID: Peer]
    let makesLinks: Bool

    /// Relative to `vols`, so that the links work wherever glusterd's directory is mounted.
    static let linkPrefix = "../gd2/"

    private var links: String { directories.gluster + "/vols" }

    func replaceAll(with volumes: [Volume]) {
        let kept = Set(volumes.map { "\($0.head.volfileName)" } + [NodeFiles.directoryName])
        for name in names(in: directories.volumeFiles) where !kept.contains(name) {
            clear("\(directories.volumeFiles)/\(name)")
        }
        for name in names(in: links) where access("\(links)/\(name)", F_OK) != 0 {
            removeLink(name)
        }
        for volume in volumes { write(volume) }
    }

    func write(_ volume: Volume) {
        let directory = directory(of: volume)
        attempt("mkdir", directory) {
            try FileManager.default.createDirectory(
                atPath: directory + "/bricks", withIntermediateDirectories: true)
        }
        let bricks = volume.topology.bricks
        for name in Set(names(in: directory + "/bricks")).subtracting(bricks.map(file)) {
            delete("\(directory)/bricks/\(name)")
        }
        for brick in bricks {
            put(lines(of: brick, in: volume), "\(directory)/bricks/\(file(of: brick))")
        }
        put(info(of: volume), directory + "/info")
        guard makesLinks else { return }
        for link in volume.allNames.map({ "\(links)/\($0)" })
        where access(link + "/info", F_OK) != 0 {
            // An xlator may have a file there.
            for name in names(in: link) {
                logged("rename", link, rename("\(link)/\(name)", "\(directory)/\(name)"))
            }
            logged("rmdir", link, rmdir(link))
            logged("symlink", link, symlink(Self.linkPrefix + "\(volume.head.volfileName)", link))
        }
    }

    func remove(_ volume: Volume) {
        for name in volume.allNames { removeLink("\(name)") }
        delete(directory(of: volume))
    }

    /// Keeps the files that xlators wrote, because this node's view of the cluster may be stale.
    private func clear(_ directory: String) {
        for name in ["info", "bricks"] { delete("\(directory)/\(name)") }
        logged("rmdir", directory, rmdir(directory))
    }

    private func delete(_ path: String) {
        attempt("remove", path) { try FileManager.default.removeItem(atPath: path) }
    }

    private func removeLink(_ name: String) {
        let target = try? FileManager.default.destinationOfSymbolicLink(atPath: "\(links)/\(name)")
        // Earlier releases created absolute links.
        let prefixes = [Self.linkPrefix, directories.volumeFiles + "/"]
        if let target, prefixes.contains(where: { target.hasPrefix($0) }) {
            logged("unlink", "\(links)/\(name)", unlink("\(links)/\(name)"))
        }
    }

    private func info(of volume: Volume) -> [String] {
        let (layout, bricks) = (volume.topology.layout, volume.topology.bricks)
        var (type, copies, dispersed, redundancy) = (0, 1, 0, 0)
        switch layout {
        case .distribute: break
        case .replicate: (type, copies) = (2, layout.bricksCount)
        case .disperse(let count, let spare): (type, dispersed, redundancy) = (4, count, spare)
        }
        let status =
            switch volume.head.state {
            case .created: 0
            case .started: 1
            case .stopped: 2
            }
        var lines = [
            "type=\(type)", "count=\(bricks.count)", "status=\(status)",
            "sub_count=\(type == 0 ? 0 : layout.bricksCount)", "replica_count=\(copies)",
            "disperse_count=\(dispersed)", "redundancy_count=\(redundancy)", "transport-type=0",
            "volume-id=\(volume.id)", "quota-version=\(volume.quotaVersion)",
        ]
        if bricks.contains(where: \.isArbiter) { lines.append("arbiter_count=1") }
        if volume.topology.thinArbiter != nil { lines.append("thin_arbiter_count=1") }
        lines += volume.optionsAsTyped.map { "\($0)=\($1)" }.sorted()
        return lines + bricks.enumerated().map { "brick-\($0)=\(file(of: $1))" }
    }

    private func lines(of brick: Brick, in volume: Volume) -> [String] {
        [
            "uuid=\(brick.peer)", "hostname=\(host(of: brick))", "path=\(brick.path)",
            "real_path=\(brick.path)",
            "decommissioned=\(volume.leaving.contains(brick.index) ? 1 : 0)",
            "brick-id=\(volume.head.volfileName)-client-\(brick.index)",
        ]
    }

    private func put(_ lines: [String], _ path: String) {
        Self.put(lines, path, via: directories.volumeFiles + "/.next")
    }

    /// Skips fsync, which would take seconds for a thousand volumes.
    static func put(_ lines: [String], _ path: String, via next: String) {
        let bytes = Array(lines.map { $0.filter { !$0.isNewline } + "\n" }.joined().utf8)
        guard (try? DurableFile.read(path, atMost: Self.fileBytes)) != bytes else { return }
        let written: Void? = attempt("write", next) {
            try Data(bytes).write(to: URL(filePath: next))
        }
        if written != nil { logged("rename", path, rename(next, path)) }
    }

    private func directory(of volume: Volume) -> String {
        "\(directories.volumeFiles)/\(volume.head.volfileName)"
    }
    private func host(of brick: Brick) -> String { peers[brick.peer]?.shownHost ?? "\(brick.peer)" }
    private func file(of brick: Brick) -> String {
        "\(host(of: brick)):\(brick.path)".replacing("/", with: "-")
    }

    private func names(in directory: String) -> [String] {
        directoryEntries(directory) ?? []
    }
}

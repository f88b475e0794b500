import CoreFoundation
import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// Reads the replicas of one file from this node's bricks.
enum FileReplicaHandler {
    static let handler = NodeHandler(HealCalls.replicas) { spec, node throws(GD2Error) in
        let volume = try await node.knownVolume(spec.volume)
        var found: [Int: FileReplica] = [:]
        guard let path = path(of: spec.file ?? "") else { return found }
        for brick in volume.bricks(of: node.peer) {
            let replica = await CopyHandlers.onDisk(of: brick.path) {
                read(path, on: brick, of: volume)
            }
            guard let replica else {
                throw GD2Error(.unavailable, "the disk of brick \(brick.path) is not responding")
            }
            found[brick.index] = replica
        }
        return found
    }

    private static func path(of file: String) -> VolumePath? {
        guard file.hasPrefix("gfid:") else { return VolumePath(file) }
        let id = file.dropFirst(5).lowercased()
        return VolumePath("/.glusterfs/\(id.prefix(2))/\(id.dropFirst(2).prefix(2))/\(id)")
    }

    /// Blocks. Returns nil unless `path` is a readable regular file.
    private static func read(_ path: VolumePath, on brick: Brick, of volume: Volume) -> FileReplica?
    {
        var status = stat()
        guard let place = try? path.place(below: "\(brick.path)"), lstat(place, &status) == 0,
            status.st_mode & S_IFMT == S_IFREG
        else { return nil }
        let file = Xattrs(place, followsLinks: false)
        guard let gfid = file.read("trusted.gfid", atMost: 16) else { return nil }
        var replica = FileReplica(gfid: gfid, mtime: [])
        // A header of 9 bytes precedes the ctime, mtime and atime (posix-metadata-disk.h).
        if let times = file.read(DirectoryMetadata.timesAttribute, atMost: 128), times.count >= 41 {
            replica.mtime = [number(times[25..<33]), number(times[33..<41])]
        }
        for other in volume.topology.subvolumes.first(where: { $0.contains(brick) }) ?? [] {
            let name = "trusted.afr.\(volume.head.volfileName)-client-\(other.index)"
            guard let counters = file.read(name, atMost: 12) else {
                if errno == ENODATA { continue }
                return nil
            }
            if number(counters.prefix(4)) != 0 { replica.accused.insert(other.index) }
            if number(counters.dropFirst(4).prefix(4)) != 0 { replica.hasPendingMetadata = true }
        }
        return replica
    }

    private static func number(_ bigEndian: ArraySlice<UInt8>) -> Int64 {
        bigEndian.reduce(0) { $0 << 8 | Int64($1) }
    }
}

import Feature
import Formats
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes
import VolumeData

/// A private mount for work on all directories of a volume.
struct MountedVolume: Sendable, Codable {
    var name: String
    var sets: Int

    init(_ volume: Volume) {
        name = "\(volume.head.volfileName)"
        sets = volume.topology.subvolumes.count
    }

    static func mount(of volume: Volume, during outage: Outage? = nil) -> ClientMount {
        var mount = (outage ?? Outage(volume: volume.id, bricks: [])).mount(of: volume)
        // This graph has no shard xlator, which denies access to `.shard`.
        if volume.topology.subvolumes.count > 1 {
            mount.volfileID = "\(RebalanceDaemon.kind)/\(mount.volfileID)"
        }
        // Each directory is looked up once, on all sets, and its attributes are never cached.
        mount.options += [
            "--acl", "--entry-timeout=86400", "--attribute-timeout=0", "--lru-limit=0",
            "--xlator-option=*-md-cache.md-cache-timeout=0",
            "--xlator-option=*-dht.lookup-optimize=off", "--xlator-option=*-dht.lookup-unhashed=on",
        ]
        return mount
    }

    /// Throws unless every set was connected throughout `body`. While a set is down, DHT skips it
    /// and reports its entries as missing, without an error.
    func use<Value>(at path: String, _ body: (PinnedFile) throws -> Value) throws(GD2Error) -> Value
    {
        Self.noteProgress()
        let before = connections(at: path)
        let unavailable = GD2Error(
            .unavailable, "part of the volume is unavailable; check that its bricks are online")
        guard before != nil else { throw unavailable }
        let value: Value
        do { value = try body(PinnedFile(root: path)) } catch var error as FileError {
            if error.path.hasPrefix(path) {
                error.path = "/" + error.path.dropFirst(path.count + 1)
            }
            throw GD2Error(.unavailable, "\(error)")
        } catch { throw GD2Error(.unavailable, "\(error)") }
        guard connections(at: path) == before else { throw unavailable }
        return value
    }

    /// The work has no fixed length, so its process is killed only if it stops making progress.
    static func noteProgress() { alarm(RebalanceLimits.stalledSeconds) }

    /// Returns DHT's count of reconnections, or nil if a set is down (dht-shared.c,
    /// `dht_priv_dump`; dht-common.c, `dht_notify`).
    func connections(in dump: String) -> String? {
        let lines = dump.nonEmptyLines
        let connected = lines.count { $0.hasPrefix("subvolume_status[") && $0.hasSuffix("= 1") }
        return connected == sets ? lines.first { $0.hasPrefix("gen = ") }.map { "\($0)" } : nil
    }

    private func connections(at path: String) -> String? {
        let xlator = "\(path)/.meta/graphs/active/\(name)-dht"
        let read = { ProcFile.contents(of: $0).map { String(decoding: $0, as: UTF8.self) } }
        // NUFA and switch have no state dump.
        guard let type = read("\(xlator)/type") else { return nil }
        guard type.hasPrefix("cluster/distribute") else { return "" }
        return read("\(xlator)/private").flatMap { connections(in: $0) }
    }
}

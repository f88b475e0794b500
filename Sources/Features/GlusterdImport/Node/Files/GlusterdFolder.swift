import EventLoops
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import HostSystem
import NIOCore

/// The folder in which glusterd keeps its state. It is only read until the import is finished.
struct GlusterdFolder: Sendable {
    let path: String

    /// More than a volume of 10,000 bricks takes.
    static let recordBytesMax = 4 << 20

    /// That of this host: glusterd's own settings name it.
    static func ofThisHost(settings: String = "/etc/glusterfs/glusterd.vol") -> GlusterdFolder {
        let bytes =
            attempt("read", settings) { try DurableFile.read(settings, atMost: 1 << 20) } ?? nil
        let volfile = bytes.flatMap { try? Volfile(parsing: String(decoding: $0, as: UTF8.self)) }
        return GlusterdFolder(path: volfile?.top?["working-directory"] ?? "/var/lib/glusterd")
    }

    /// A folder on a dead disk must not hold the caller for longer than it waits.
    static func reading<Value: Sendable>(
        _ body: @escaping @Sendable (GlusterdFolder) throws(GD2Error) -> Value
    ) async throws(GD2Error) -> Value {
        let found = await blocking(within: .seconds(8)) {
            Result { () throws(GD2Error) in try body(.ofThisHost()) }
        }
        guard let found else {
            throw GD2Error(.unavailable, "glusterd's files could not be read in 8 s")
        }
        return try found.get()
    }

    /// Nil: there is no such file.
    func bytes(_ name: String) throws(GD2Error) -> [UInt8]? {
        do throws(FileError) {
            return try DurableFile.read("\(path)/\(name)", atMost: Self.recordBytesMax)
        } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    /// The folders of a snapshot's volumes, which stand beside its file `info`.
    func volumes(ofSnapshot name: String) throws(GD2Error) -> [String] {
        var volumes: [String] = []
        for entry in try names(in: "snaps/\(name)")
        where try !names(in: "snaps/\(name)/\(entry)").isEmpty {
            volumes.append(entry)
        }
        return volumes
    }

    func record(_ name: String) throws(GD2Error) -> GlusterdRecord? {
        try bytes(name).map(GlusterdRecord.init(parsing:))
    }

    /// Without those that gd2 shows there, by symbolic links.
    func volumes() throws(GD2Error) -> [String] {
        try names(in: "vols").filter {
            (try? FileManager.default.destinationOfSymbolicLink(atPath: "\(path)/vols/\($0)"))
                == nil
        }
    }

    /// The names in a folder, without hidden ones; none where it is absent.
    func names(in folder: String) throws(GD2Error) -> [String] {
        let directory = "\(path)/\(folder)"
        guard let names = directoryEntries(directory) else {
            let code = errno
            if code == ENOENT || code == ENOTDIR { return [] }
            throw GD2Error(.unavailable, "\(FileError(directory, "list", code))")
        }
        return names.filter { !$0.hasPrefix(".") }.sorted()
    }

    /// Moves volumes, snapshots and peers to `imported`. `own` has gd2's files for scripts.
    func archive(linkingTo own: String) throws(GD2Error) {
        let files = FileManager.default
        do {
            for (folder, names) in try [
                ("vols", volumes()), ("snaps", names(in: "snaps")), ("peers", names(in: "peers")),
            ] {
                try files.createDirectory(
                    atPath: "\(path)/imported/\(folder)", withIntermediateDirectories: true)
                for name in names {
                    let place = "\(path)/\(folder)/\(name)"
                    // Its time says since when the volume is geo-replicated.
                    let stamp = place + "/marker.tstamp"
                    logged("link", stamp, link(stamp, "\(own)/\(name)/marker.tstamp"))
                    try files.moveItem(atPath: place, toPath: "\(path)/imported/\(folder)/\(name)")
                    guard folder == "vols", files.fileExists(atPath: "\(own)/\(name)") else {
                        continue
                    }
                    try files.createSymbolicLink(
                        atPath: place, withDestinationPath: "\(own)/\(name)")
                }
            }
        } catch {
            throw GD2Error(
                .unavailable, "glusterd's files cannot be moved to \(path)/imported: \(error)")
        }
    }
}

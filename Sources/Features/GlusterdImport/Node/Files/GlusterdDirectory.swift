import EventLoops
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import HostSystem
import NIOCore

/// glusterd's working directory. gd2 does not modify it until the import is finished.
struct GlusterdDirectory: Sendable {
    let path: String

    /// Enough for a volume with 10,000 bricks.
    static let recordBytesMax = 4 << 20

    /// Returns this node's directory, as set in glusterd's configuration file.
    static func ofThisHost(settings: String = "/etc/glusterfs/glusterd.vol") -> GlusterdDirectory {
        let bytes =
            attempt("read", settings) { try DurableFile.read(settings, atMost: 1 << 20) } ?? nil
        let volfile = bytes.flatMap { try? Volfile(parsing: String(decoding: $0, as: UTF8.self)) }
        return GlusterdDirectory(path: volfile?.top?["working-directory"] ?? "/var/lib/glusterd")
    }

    /// Runs `body` with a timeout, so that a failed disk cannot block the caller past its deadline.
    static func reading<Value: Sendable>(
        _ body: @escaping @Sendable (GlusterdDirectory) throws(GD2Error) -> Value
    ) async throws(GD2Error) -> Value {
        let found = await blocking(within: .seconds(8)) {
            Result { () throws(GD2Error) in try body(.ofThisHost()) }
        }
        guard let found else {
            throw GD2Error(.unavailable, "timed out after 8 s reading glusterd's files")
        }
        return try found.get()
    }

    /// Returns nil if the file does not exist.
    func bytes(_ name: String) throws(GD2Error) -> [UInt8]? {
        do throws(FileError) {
            return try DurableFile.read("\(path)/\(name)", atMost: Self.recordBytesMax)
        } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    /// Returns the directories of a snapshot's volumes, which are next to its `info` file.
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

    /// Excludes gd2's own volumes, which appear there as symbolic links.
    func volumes() throws(GD2Error) -> [String] {
        try names(in: "vols").filter { !isLink("vols/\($0)") }
    }

    /// Returns glusterd's peers, without the symbolic links that gd2 creates for its own.
    func peers() throws(GD2Error) -> [String] {
        try names(in: "peers").filter { !isLink("peers/\($0)") }
    }

    /// Returns `glusterd.info`, or nil if it is gd2's (``NodeFiles``). A glusterd that was started
    /// by hand and has created volumes uses gd2's file as its own.
    func identity() throws(GD2Error) -> GlusterdRecord? {
        if isLink("glusterd.info"), try volumes().isEmpty { return nil }
        return try record("glusterd.info")
    }

    private func isLink(_ name: String) -> Bool {
        (try? FileManager.default.destinationOfSymbolicLink(atPath: "\(path)/\(name)")) != nil
    }

    /// Lists a directory without its hidden entries. A missing directory counts as empty.
    func names(in dir: String) throws(GD2Error) -> [String] {
        let directory = "\(path)/\(dir)"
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
        let prefix = own == path + "/gd2" ? VolumeFiles.linkPrefix : own + "/"
        do {
            for (directory, names) in try [
                ("vols", volumes()), ("snaps", names(in: "snaps")), ("peers", peers()),
            ] {
                try files.createDirectory(
                    atPath: "\(path)/imported/\(directory)", withIntermediateDirectories: true)
                for name in names {
                    let place = "\(path)/\(directory)/\(name)"
                    // The file's timestamp records when geo-replication was enabled.
                    let stamp = place + "/marker.tstamp"
                    logged("link", stamp, link(stamp, "\(own)/\(name)/marker.tstamp"))
                    try files.moveItem(
                        atPath: place, toPath: "\(path)/imported/\(directory)/\(name)")
                    guard directory == "vols", files.fileExists(atPath: "\(own)/\(name)") else {
                        continue
                    }
                    try files.createSymbolicLink(atPath: place, withDestinationPath: prefix + name)
                }
            }
        } catch {
            throw GD2Error(
                .unavailable, "cannot move glusterd's files to \(path)/imported: \(error)")
        }
    }
}

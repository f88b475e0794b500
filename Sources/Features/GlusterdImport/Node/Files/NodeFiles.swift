import Feature
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem

/// `glusterd.info` and `peers/UUID`, from which monitoring tools read the node's ID and its peers
/// (GlusterFS 10.3, glusterd-store.c). All methods block.
///
/// The files are in gd2's own directory. Symbolic links take the place of glusterd's files, so the
/// import and packaging/glusterd-unit can tell the two apart.
struct NodeFiles: Sendable {
    /// The lines of each file, keyed by its path in glusterd's working directory.
    typealias Contents = [String: [String]]

    static let directoryName = ".node"
    private static let info = "glusterd.info"
    private static let hookOperations = [
        "create", "start", "stop", "set", "reset", "add-brick", "remove-brick", "delete",
    ]

    let directories: NodeDirectories
    var isGlusterdRunning: @Sendable () -> Bool = { GlusterdProcess.isRunning() }

    private var own: String { "\(directories.volumeFiles)/\(Self.directoryName)" }

    /// Uses the IDs that `gluster` prints, because tools compare the two.
    static func contents(of node: PeerID, peers: [PeerID: Peer], opVersion: Int?) -> Contents {
        var contents: Contents = [info: ["UUID=\(node)"]]
        if let opVersion { contents[info]?.append("operating-version=\(opVersion)") }
        for peer in peers.values where peer.id != node {
            let first = peer.shownHost ?? peer.name
            let hosts = [first] + peer.addresses.filter { $0 != first }
            let names = hosts.enumerated().map { "hostname\($0 + 1)=\($1)" }
            // GD_FRIEND_STATE_BEFRIENDED of glusterd-sm.h.
            contents["peers/\(peer.id)"] = ["uuid=\(peer.id)", "state=3"] + names
        }
        return contents
    }

    func write(_ contents: Contents) {
        makeDirectory(own + "/peers")
        for name in peers(in: own) where contents[name] == nil {
            removeLink(name)
            logged("unlink", "\(own)/\(name)", unlink("\(own)/\(name)"))
        }
        for (name, lines) in contents {
            VolumeFiles.put(lines, "\(own)/\(name)", via: directories.volumeFiles + "/.next")
        }
    }

    /// Writes and links only the files in `contents`. Does nothing and returns false unless
    /// ``makeLinks()`` has linked this node's files.
    func update(_ contents: Contents) -> Bool {
        guard target(of: Self.info) == Self.relativeTarget(Self.info) else { return false }
        for (name, lines) in contents {
            VolumeFiles.put(lines, "\(own)/\(name)", via: directories.volumeFiles + "/.next")
            logged("symlink", place(name), symlink(Self.relativeTarget(name), place(name)))
        }
        return true
    }

    /// Creates the links and the hook directories, unless glusterd has state on this node.
    func makeLinks() {
        guard access("\(own)/\(Self.info)", F_OK) == 0, !glusterdHasState else { return }
        makeDirectory(directories.gluster + "/peers")
        // Packages copy their scripts into these directories, which glusterd creates at startup.
        for operation in Self.hookOperations {
            for phase in ["pre", "post"] { makeDirectory(place("hooks/1/\(operation)/\(phase)")) }
        }
        archiveUnusedID()
        for name in [Self.info] + peers(in: own) {
            logged("symlink", place(name), symlink(Self.relativeTarget(name), place(name)))
        }
    }

    /// The links are relative, because monitoring containers mount the directory at other paths.
    private static func relativeTarget(_ name: String) -> String {
        (name == info ? "" : "../") + "gd2/\(directoryName)/\(name)"
    }

    /// A directory that cannot be read counts as state.
    private var glusterdHasState: Bool {
        let glusterd = GlusterdDirectory(path: directories.gluster)
        guard !isGlusterdRunning(), let volumes = try? glusterd.volumes(),
            let peers = try? glusterd.peers()
        else { return true }
        return !peers.isEmpty || volumes.contains { access(place("vols/\($0)/info"), F_OK) == 0 }
    }

    /// A glusterd that ran here before has left its own ID. Only the first such file is archived.
    private func archiveUnusedID() {
        let (path, copy) = (place(Self.info), place("imported/" + Self.info))
        guard target(of: Self.info) == nil, access(path, F_OK) == 0 else { return }
        makeDirectory(place("imported"))
        logged("link", copy, link(path, copy))
        if access(copy, F_OK) == 0 { logged("unlink", path, unlink(path)) }
    }

    private func removeLink(_ name: String) {
        guard target(of: name) == Self.relativeTarget(name) else { return }
        logged("unlink", place(name), unlink(place(name)))
    }

    private func place(_ name: String) -> String { "\(directories.gluster)/\(name)" }

    private func target(of name: String) -> String? {
        try? FileManager.default.destinationOfSymbolicLink(atPath: place(name))
    }

    private func peers(in directory: String) -> [String] {
        (directoryEntries(directory + "/peers") ?? []).map { "peers/\($0)" }
    }

    private func makeDirectory(_ path: String) {
        attempt("mkdir", path) {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        }
    }
}

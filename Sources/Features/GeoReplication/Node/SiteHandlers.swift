import Feature
import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import HostSystem

/// The node handlers that generate the SSH key and test the connection to the secondary.
enum SiteHandlers {
    static let all = [
        NodeHandler(GeoCalls.makeKey) { id, node throws(GD2Error) in try await make(id, node) },
        NodeHandler(GeoCalls.visit) { visit, node throws(GD2Error) in try await go(visit, node) },
        NodeHandler(GeoCalls.tryKey) { login, node throws(GD2Error) in
            try await isAccepted(login, node)
        },
        NodeHandler(GeoCalls.installKey) { id, node throws(GD2Error) in
            try await installKey(of: node.knownVolume(id), on: node)
            return true
        },
    ]

    private static func isAccepted(_ login: GeoCalls.Login, _ node: any NodeTools)
        async throws(GD2Error) -> Bool
    {
        let volume = try await node.knownVolume(login.visit.volume)
        let remote = try RemoteAddress(login.visit.address)
        let keys = try await node.records(GeoKeyPair.self, GeoSessions.kind, of: volume)
        guard let key = keys[login.record] else {
            throw GD2Error(.conflict, "another request has changed the SSH key; try again")
        }
        let path = "\(node.directories.state)/new-\(UUID().uuidString)"
        defer { attempt("remove", path) { try FileManager.default.removeItem(atPath: path) } }
        do { try DurableFile.replace(path, with: Array(key.secret.utf8)) } catch {
            throw GD2Error(.unavailable, "cannot write \(path): \(error)")
        }
        let arguments = [
            "-oIdentitiesOnly=yes", "-oControlPath=none", "-oLogLevel=ERROR", "-p",
            "\(login.visit.port)", "\(remote.user)@\(remote.host)", "gluster", "volume", "info",
            remote.volume,
        ]
        let options = SessionFiles(volume, node.directories).loginOptions(key: path)
        let run = try await node.runOutside(
            "/usr/bin/ssh", options + arguments, within: .seconds(25))
        // ssh has one exit status for all its own failures.
        guard run.status == 255 else { return true }
        if run.errors.contains("Permission denied (") { return false }
        throw GD2Error(
            .conflict,
            "cannot test the SSH key at \(remote.host): \(run.errors); "
                + "use --force to skip the test")
    }

    private static func make(
        _ volume: VolumeID, _ node: any NodeTools
    ) async throws(GD2Error) -> GeoKeyPair {
        let path = "\(node.directories.state)/new-\(UUID().uuidString)"
        defer {
            for end in ["", ".pub"] {
                attempt("remove", path + end) {
                    try FileManager.default.removeItem(atPath: path + end)
                }
            }
        }
        let made = try await node.runOutside(
            "/usr/bin/ssh-keygen",
            ["-q", "-t", "ed25519", "-N", "", "-C", "gd2-\(volume)", "-f", path])
        guard made.status == 0, let secret = text(of: path),
            let open = text(of: path + ".pub")?.nonEmptyLines.first
        else {
            throw GD2Error(
                .unavailable,
                "cannot generate a key with ssh-keygen (package openssh-client): \(made.transcript)"
            )
        }
        return GeoKeyPair(secret: secret, open: String(open))
    }

    private static func text(of file: String) -> String? {
        fileContents(file).map { String(decoding: $0, as: UTF8.self) }
    }

    private static func go(
        _ visit: GeoCalls.Visit, _ node: any NodeTools
    ) async throws(GD2Error) -> RemoteVolume {
        guard let volume = await node.volume(visit.volume) else {
            throw GD2Error(
                .notFound,
                "the node has not received the configuration of volume \(visit.volume) yet; "
                    + "try again")
        }
        try await installKey(of: volume, on: node)
        let remote = try RemoteAddress(visit.address)
        for program in ["ssh", "rsync"]
        where !FileManager.default.isExecutableFile(atPath: "/usr/bin/\(program)") {
            throw GD2Error(
                .unavailable,
                "\(program) is missing on a node at the primary site; "
                    + "install it on every node that hosts a brick of volume \(visit.volume)")
        }
        try await Gsyncd.prepare(on: node)
        let login =
            SessionFiles(volume, node.directories).sshOptions + [
                "-oLogLevel=ERROR", "-p", "\(visit.port)", "\(remote.user)@\(remote.host)",
            ]
        let run = try await node.runOutside(
            "/usr/bin/ssh", login + ["gluster", "volume", "info", remote.volume])
        if run.status == 0, let found = RemoteVolume(run.output) {
            // Ignore other failures: an unrestricted key has no gsyncd in its PATH.
            let test = try await node.runOutside(
                "/usr/bin/ssh", login + ["gsyncd"] + Gsyncd.selfTest)
            guard test.status != 0, test.transcript.contains("readfp") else { return found }
            throw GD2Error(
                .conflict,
                "gsyncd on \(remote.host) fails with Python 3.12 and later; "
                    + "to install a workaround, run glustercli geo-replication accept again "
                    + "at the secondary site (if that site runs glusterd, "
                    + "see docs/operators/geo-replication.md)")
        }
        var why = run.transcript.nonEmptyLines.last.map(String.init)
        if why?.hasSuffix(".") == true { why?.removeLast() }
        throw GD2Error(
            .unavailable,
            why ?? "\(remote.host) returned no information about volume \(remote.volume)")
    }

    /// Writes the volume's private key to the file that ssh reads, unless the file is up to date.
    static func installKey(
        of volume: Volume, on node: any NodeTools
    ) async throws(GD2Error) {
        let path = SessionFiles(volume, node.directories).key
        let keys = try await node.records(GeoKeyPair.self, GeoSessions.kind, of: volume)
        guard let key = keys[GeoKeyPair.record], key.secret != text(of: path) else { return }
        do {
            try FileManager.default.createDirectory(
                atPath: String(path.prefix(upTo: path.lastIndex(of: "/") ?? path.endIndex)),
                withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            try DurableFile.replace(path, with: Array(key.secret.utf8))
        } catch { throw GD2Error(.unavailable, "cannot write \(path): \(error)") }
    }
}

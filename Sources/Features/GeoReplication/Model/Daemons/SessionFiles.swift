package import Feature
package import GlusterModel

/// The paths of a volume's geo-replication files on a node.
package struct SessionFiles {
    let directories: NodeDirectories
    private let volume: Volume

    package init(_ volume: Volume, _ directories: NodeDirectories) {
        self.volume = volume
        self.directories = directories
    }

    /// gsyncd appends this directory name to `glusterd-workdir`.
    private var own: String { "\(directories.state)/geo-replication" }
    package var key: String { "\(own)/\(volume.id).key" }
    var changelogs: String { "\(own)/changelogs" }
    var logs: String { "\(directories.logs)/geo-replication" }
    var mark: String { "\(directories.gluster)/vols/\(volume.head.volfileName)/marker.tstamp" }

    /// `state-file` in GlusterFS's gsyncd.conf.
    func status(of session: GeoSession) -> String {
        "\(own)/\(name(of: session))"
    }

    private func name(of session: GeoSession) -> String {
        "\(volume.name)_\(session.hosts.first ?? "")_\(session.volume)"
    }

    /// The directory of changelogs that the worker has received but not yet processed
    /// (gf-changelog.h).
    package func received(of session: GeoSession, _ brick: Brick) -> String {
        "\(changelogs)/\(name(of: session))/\(brick.path.dashed)/.processing"
    }

    /// gsyncdstatus.py encodes the file name with Python's `quote_plus`.
    package func status(of session: GeoSession, _ brick: Brick) -> String {
        let allowed = Set("_.-~".utf8)
        let name = "\(brick.path)".utf8.map { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                UInt8(ascii: "0")...UInt8(ascii: "9"):
                String(UnicodeScalar(byte))
            case _ where allowed.contains(byte): String(UnicodeScalar(byte))
            default: "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true)
            }
        }
        return "\(status(of: session))/brick_\(name.joined()).status"
    }

    /// ssh also offers the node's key from `gsec_create` or `gluster-georep-sshkey`, if any.
    package var sshOptions: [String] {
        loginOptions(key: key)
            + ["-oIdentityFile=\(directories.gluster)/geo-replication/secret.pem"]
    }

    /// The first login records the host key, and later logins verify it.
    package func loginOptions(key: String) -> [String] {
        [
            "-oBatchMode=yes", "-oStrictHostKeyChecking=accept-new",
            "-oUserKnownHostsFile=\(own)/known_hosts", "-oConnectTimeout=10",
            "-oServerAliveInterval=15", "-i", key,
        ]
    }
}

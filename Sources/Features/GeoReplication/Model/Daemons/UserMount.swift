import Feature
import FeatureAPI
import Formats
import GlusterModel
import Volgen

/// A mount that maps a user to root, with the options that glusterd's mountbroker allows
/// (glusterd-mountbroker.c, `georep_mnt_desc_template`).
struct UserMount: ManagedDaemon {
    var user = ""

    var kind: String { "mountbroker-\(user)" }
    var title: String { "mount for geo-replication as \(user)" }
    let logName = "mountbroker"
    let scope = DaemonScope.volume
    let isGlusterFS = false

    func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon] {
        (GeoSessions(of: volume).users ?? []).map { UserMount(user: $0) }
    }

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { !user.isEmpty }
    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        Volfile(xlators: [])
    }

    func program(for volume: Volume, on peer: PeerID, _ start: DaemonStart) -> DaemonProgram? {
        let directory = MountBroker.directory(of: user)
        return DaemonProgram(
            "/bin/sh",
            [
                "-c", Self.script, directory, user, "\(volume.name)",
                "/usr/sbin/glusterfs", "-N", "-s", "localhost", "--volfile-id", "\(volume.name)",
                "-S", start.file,
                "-l", "\(start.directories.logs)/\(kind)-\(volume.name).log", "--xlator-option",
                "gd2.node-uuid=\(peer)",
                "--user-map-root=\(user)", "--aux-gfid-mount", "--acl", "--client-pid=-1",
                "\(directory)/\(volume.name)",
            ])
    }

    private static let script = """
        umask 022; umount -l "$0/$2" 2>/dev/null
        mkdir -p -m 700 "$0" && setfacl -m "u:$1:rx" "$0" && mkdir -p "$0/$2" || exit 1
        /usr/sbin/gluster volume info "$2" >"$0/$2.info"; shift 2; exec "$@"
        """
}

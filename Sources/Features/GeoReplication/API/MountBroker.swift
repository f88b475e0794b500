/// Where gd2-brickd mounts secondary volumes for users other than root. gsyncd gets the path from
/// `gluster system:: mount`, which therefore needs no privileges.
public enum MountBroker {
    /// The directory with the mount `VOLUME` and the file `VOLUME.info`. Only root and `user` can
    /// enter it.
    public static func directory(of user: String) -> String { "/run/gd2-mountbroker/\(user)" }
}
